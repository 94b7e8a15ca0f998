package io.trivet.client;

import static io.trivet.fixture.Waits.awaitInCluster;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.trivet.api.LockOptions;
import io.trivet.api.LockStatus;
import io.trivet.api.NotDoneException;
import io.trivet.junit5.TrivetCluster;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;

/** Gives lock tests their clients. Long leases keep a slow machine from causing losses. */
@Timeout(120)
abstract class LockFixture {
    static final Duration MINUTE = Duration.ofMinutes(1);
    static final LockOptions LONG = new LockOptions().setLease(Duration.ofHours(1));
    static final LockOptions SHORT = new LockOptions().setLease(Duration.ofSeconds(1));

    TrivetCluster cluster;
    TrivetClient client;
    private final List<TrivetClient> others = new ArrayList<>();

    @BeforeEach
    void connect(TrivetCluster shared, TrivetClient first) {
        cluster = shared;
        client = first;
    }

    @AfterEach
    void closeClients() {
        others.forEach(other -> other.close().await());
    }

    TrivetClient newClient() {
        return newClient(cluster.clientOptions());
    }

    TrivetClient newClient(TrivetClientOptions options) {
        TrivetClient other = TrivetClient.create(cluster.vertx(), options);
        others.add(other);
        return other;
    }

    LockStatus status() {
        return client.lock("a").status().await();
    }

    void awaitWaiters(int count) {
        awaitInCluster(() -> status().waiters().size() == count);
    }

    static Lease granted(LockRequest request) {
        return request.lease().timeout(25, TimeUnit.SECONDS).await();
    }

    static Future<String> lossOf(Lease lease) {
        return Future.future(loss -> lease.onLost(loss::complete));
    }

    static String refusal(Future<?> call) {
        return assertThrows(NotDoneException.class, call::await).type();
    }
}
