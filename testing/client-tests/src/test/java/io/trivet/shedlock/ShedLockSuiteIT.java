package io.trivet.shedlock;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.blocking.Trivet;
import io.trivet.client.TrivetClient;
import io.trivet.junit5.TrivetCluster;
import io.trivet.junit5.TrivetExtension;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.test.support.AbstractExtensibleLockProviderIntegrationTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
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

    @Override
    protected void assertUnlocked(String name) {
        assertTrue(client.get("shedlock/" + name).await().isEmpty());
    }

    @Override
    protected void assertLocked(String name) {
        assertTrue(client.get("shedlock/" + name).await().isPresent());
    }
}
