package io.trivet.shedlock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.KeyValue;
import io.trivet.blocking.Trivet;
import io.trivet.client.TrivetClient;
import io.trivet.junit5.TrivetCluster;
import io.trivet.junit5.TrivetExtension;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.LockException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TrivetExtension.class)
final class TrivetLockProviderIT {
    private static final String KEY = "shedlock/job";
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration DAY = Duration.ofDays(1);

    private Trivet trivet;
    private TrivetLockProvider provider;

    @BeforeEach
    void open(TrivetCluster cluster) {
        trivet = Trivet.builder(cluster.url("w1"))
                .timeout(Duration.ofSeconds(30))
                .build();
        provider = new TrivetLockProvider(trivet);
    }

    @AfterEach
    void close() {
        trivet.close();
    }

    @Test
    void anInterruptedJobReleasesItsLock() {
        SimpleLock lock = provider.lock(job(Duration.ZERO)).orElseThrow();
        assertTrue(provider.lock(job(Duration.ZERO)).isEmpty());
        Thread.currentThread().interrupt();
        lock.unlock();
        assertTrue(Thread.interrupted());
        assertTrue(provider.lock(job(Duration.ZERO)).isPresent());
    }

    @Test
    void theExpiryFollowsTheConfiguration(TrivetClient client) {
        SimpleLock lock = provider.lock(job(Duration.ZERO)).orElseThrow();
        assertEquals(24, hoursLeft(client));
        SimpleLock extended = lock.extend(DAY.plus(DAY), HOUR).orElseThrow();
        assertEquals(48, hoursLeft(client));
        extended.unlock();
        assertEquals(1, hoursLeft(client));
    }

    @Test
    void aFormerHolderCannotAffectTheNext(TrivetClient client) {
        List<SimpleLock> former = new ArrayList<>();
        for (Duration atLeast : List.of(Duration.ZERO, HOUR, HOUR, HOUR)) {
            former.add(provider.lock(job(atLeast)).orElseThrow());
            client.delete(KEY).await();
        }
        assertTrue(former.get(3).extend(HOUR, HOUR).isEmpty());
        provider.lock(job(Duration.ZERO)).orElseThrow();
        former.get(0).unlock();
        former.get(1).unlock();
        assertTrue(former.get(2).extend(HOUR, HOUR).isEmpty());
        assertEquals(24, hoursLeft(client));
    }

    @Test
    void aLockThatIsConfirmedTooLateIsRefused(TrivetCluster cluster) {
        try (Trivet slow = Trivet.builder(cluster.url("w1"))
                .tokenSupplier(TrivetLockProviderIT::passTwoDays)
                .build()) {
            assertThrows(LockException.class, () -> new TrivetLockProvider(slow).lock(job(Duration.ZERO)));
            assertTrue(trivet.get(KEY).isEmpty());
            SimpleLock lock = new TrivetLockProvider(slow)
                    .lock(new LockConfiguration(ClockProvider.now(), "job", DAY.multipliedBy(3), Duration.ZERO))
                    .orElseThrow();
            assertThrows(LockException.class, () -> lock.extend(DAY, Duration.ZERO));
        } finally {
            ClockProvider.setClock(Clock.systemUTC());
        }
    }

    /** The client asks for a token during each call. */
    private static String passTwoDays() {
        ClockProvider.setClock(Clock.fixed(ClockProvider.now().plus(DAY).plus(DAY), ZoneOffset.UTC));
        return "unused";
    }

    @Test
    void aFailureIsNotMistakenForATakenLock() {
        trivet.close();
        assertThrows(LockException.class, () -> provider.lock(job(HOUR)));
    }

    private static LockConfiguration job(Duration atLeast) {
        return new LockConfiguration(ClockProvider.now(), "job", DAY, atLeast);
    }

    private static long hoursLeft(TrivetClient client) {
        Instant expiry = client.get(KEY).await().flatMap(KeyValue::expiresAt).orElseThrow();
        return Duration.between(Instant.now(), expiry).plusMinutes(30).toHours();
    }
}
