package io.trivet.http.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.NetUtil;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.fixture.LimitAssertions;
import io.trivet.http.backend.HttpApiSettings.Capacity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the limits without sockets. Real connections would come from loopback, which is exempt. */
class ConnectionLimiterTest {
    private static final long AFTER_GRACE = 2 * ConnectionLimiter.GRACE_NANOS;

    private final LimitRegistry limits = LimitRegistry.unread();
    private final ConnectionLimiter limiter = new ConnectionLimiter(limits, new Capacity(1, 1, 6), () -> true);
    private final long start = System.nanoTime();

    private Optional<ConnectionAccount> admit(ConnectionAccount account, String ip, long nowNanos) {
        return limiter.admit(account, NetUtil.createInetAddressFromIpAddressString(ip), nowNanos);
    }

    private boolean claim(ConnectionAccount account, String user) {
        return limiter.claim(account, user).isEmpty();
    }

    private static ConnectionAccount newAccount() {
        return new ConnectionAccount(new EmbeddedChannel());
    }

    private List<ConnectionAccount> admitUpToTen(String ip) {
        List<ConnectionAccount> admitted = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            ConnectionAccount account = newAccount();
            if (admit(account, ip, start).isEmpty()) {
                admitted.add(account);
            }
        }
        return admitted;
    }

    @Test
    void oneAddressGetsHalfOfTheConnections() {
        assertEquals(3, admitUpToTen("192.0.2.1").size());
        assertEquals(3, admitUpToTen("2001:db8::1").size());
        assertEquals(0, admitUpToTen("192.0.2.2").size());
    }

    @Test
    void aClosedConnectionMakesRoomForItsAddress() {
        List<ConnectionAccount> open = admitUpToTen("192.0.2.1");
        limiter.release(open.get(0));
        open.addAll(admitUpToTen("192.0.2.1"));
        assertEquals(4, open.size());

        open.forEach(limiter::release);
        LimitAssertions.assertReachedAndLeft(limits, LimitName.CONNECTIONS_PER_ADDRESS);
    }

    @Test
    void theUsersBehindOneAddressShareItsLimit() {
        List<ConnectionAccount> open = admitUpToTen("192.0.2.1");

        assertEquals(2, open.stream().filter(each -> claim(each, "ann")).count());
        assertTrue(claim(open.get(2), "bob"));
    }

    @Test
    void aConnectionCountsOnlyForItsLatestUser() {
        List<ConnectionAccount> open = admitUpToTen("192.0.2.1");
        open.forEach(each -> limiter.claim(each, "ann"));
        assertTrue(claim(open.get(2), "bob"));
        assertEquals(Map.of("ann", 2L, "bob", 1L), limiter.share().byUser());

        assertFalse(claim(open.get(2), "ann"));
        limiter.release(open.get(2));
        limiter.release(open.get(1));
        assertFalse(claim(open.get(1), "bob"));
        assertEquals(Map.of("ann", 1L), limiter.share().byUser());
    }

    @Test
    void loopbackReplacesAConnectionOfTheUserWhoHasMost() {
        List<ConnectionAccount> open =
                Stream.generate(ConnectionLimiterTest::newAccount).limit(6).toList();
        open.forEach(each -> admit(each, "::1", start));
        limiter.claim(open.get(0), "bob");
        open.subList(1, 5).forEach(each -> limiter.claim(each, "ann"));
        limiter.claim(open.get(5), "cay");

        ConnectionAccount replaced =
                admit(newAccount(), "::1", System.nanoTime()).orElseThrow();
        assertTrue(open.subList(1, 5).contains(replaced));
    }

    @Test
    void loopbackIsExemptFromTheLimitPerAddress() {
        assertEquals(6, admitUpToTen("::1").size());
    }

    @Test
    void aNewcomerReplacesAnOldStrangerButOnlyLoopbackReplacesAUser() {
        List<ConnectionAccount> open = admitUpToTen("192.0.2.1");
        open.addAll(admitUpToTen("192.0.2.2"));
        IntStream.range(0, 5).forEach(i -> assertTrue(claim(open.get(i), "user" + i)));
        ConnectionAccount user = newAccount();
        ConnectionAccount late = newAccount();
        long later = System.nanoTime() + AFTER_GRACE;

        assertEquals(Optional.of(late), admit(late, "192.0.2.1", later), "a full address replaces only its own");
        assertEquals(Optional.of(open.get(5)), admit(user, "192.0.2.3", later));
        assertTrue(claim(user, "bob"));
        assertEquals(Optional.of(late), admit(late, "192.0.2.3", later));
        assertTrue(open.contains(admit(late, "127.0.0.1", later).orElseThrow()));
        assertEquals(6, limiter.share().limit().used());
    }
}
