package io.trivet.worker.store;

import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.consensus.replica.StorageScanContract;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedPostgresExtension.class)
class PostgresStoreTest extends StorageScanContract {
    private ReplicaStorage store;

    @BeforeEach
    void connect(TestDatabase database) {
        store = database.start().connect();
    }

    @Override
    protected ReplicaStorage store() {
        return store;
    }
}
