package io.trivet.core.consensus.replica;

import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.vertx.core.Future;

class InMemoryStorageTest extends StorageScanContract {
    private final ReplicaStorage store = new InMemoryStorage(new InMemoryRows(0));

    @Override
    protected ReplicaStorage store() {
        return store;
    }

    @Override
    protected <T> T await(Future<T> future) {
        return future.result();
    }
}
