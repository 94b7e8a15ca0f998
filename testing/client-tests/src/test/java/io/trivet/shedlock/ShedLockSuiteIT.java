package io.trivet.shedlock;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.blocking.Trivet;
import io.trivet.client.TrivetClient;
import io.trivet.fixture.Waits;
import io.trivet.junit5.TrivetCluster;
import io.trivet.junit5.TrivetExtension;
import java.time.Duration;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.test.support.AbstractExtensibleLockProviderIntegrationTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs ShedLock's own tests. */
@ExtendWith(TrivetExtension.class)
final class ShedLockSuiteIT extends AbstractExtensibleLockProviderIntegrationTest {
    private TrivetClient client;
    private Trivet trivet;

    @BeforeEach
    void open(TrivetCluster cluster, TrivetClient observer) {
        client = observer;
        trivet = Trivet.create(cluster.url("w1"));
    }

    @AfterEach
    void close() {
        trivet.close();
    }

    @Override
    protected ExtensibleLockProvider getLockProvider() {
        return new TrivetLockProvider(trivet);
    }

    @Test
    @Override
    public void shouldNotBeAbleToExtendExpiredLock() {
        assertTrue(expiredLock().extend(Duration.ofMinutes(1), Duration.ZERO).isEmpty());
        assertUnlocked(LOCK_NAME1);
    }

    @Test
    @Override
    public void shouldTimeout() {
        expiredLock();
        assertTrue(getLockProvider().lock(lockConfig(LOCK_NAME1)).isPresent());
    }

    /** The two originals have a lockAtMostFor of milliseconds, so the provider would refuse their locks as too late. */
    private SimpleLock expiredLock() {
        SimpleLock lock = getLockProvider()
                .lock(lockConfig(LOCK_NAME1, Duration.ofSeconds(3), Duration.ZERO))
                .orElseThrow();
        Waits.awaitInCluster(() -> client.get("shedlock/" + LOCK_NAME1).await().isEmpty());
        return lock;
    }

    @Override
    protected void assertUnlocked(String name) {
        assertTrue(client.get("shedlock/" + name).await().isEmpty());
    }

    @Override
    protected void assertLocked(String name) {
        assertTrue(client.get("shedlock/" + name).await().isPresent());
    }
}
