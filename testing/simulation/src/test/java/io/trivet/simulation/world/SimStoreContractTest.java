package io.trivet.simulation.world;

import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.consensus.replica.StorageScanContract;
import io.trivet.fixture.SimScheduler;
import io.trivet.fixture.SimWallClock;
import io.trivet.fixture.VirtualTime;
import io.vertx.core.Future;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;

/** Runs the storage contract against the simulated store. */
class SimStoreContractTest extends StorageScanContract {
    private final VirtualTime world = new VirtualTime();
    private final SimScheduler node = new SimScheduler(world, 0, SimWallClock.exact());
    private final SimStore store = new SimStore(
            new SimDatabase(world, new UUID(0, 1)),
            0,
            node,
            new SimLatency(new SplittableRandom(1), 0.01),
            SimStoreOptions.defaults(1).withMaxBatch(5));

    @BeforeEach
    void connect() {
        await(store.connect());
    }

    @Override
    protected ReplicaStorage store() {
        return store;
    }

    @Override
    protected <T> T await(Future<T> future) {
        boolean more = true;
        while (more && !future.isComplete()) {
            more = world.step();
        }
        return future.result();
    }
}
