package io.trivet.simulation.world;

import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.vertx.core.Promise;
import java.util.function.Function;

/** One database request and the promise of its result. Several calls can share a statement. */
class SimCall<T> {
    private final Promise<T> promise = Promise.promise();
    private final Function<SimDatabase, T> body;
    private final boolean exclusive;
    private T result;

    /**
     * @param exclusive whether the call needs a statement of its own
     */
    SimCall(Function<SimDatabase, T> body, boolean exclusive) {
        this.body = body;
        this.exclusive = exclusive;
    }

    Promise<T> promise() {
        return promise;
    }

    boolean isExclusive() {
        return exclusive;
    }

    void execute(SimDatabase database) {
        result = body.apply(database);
    }

    /** Adjusts the result after all calls of a shared statement have run. */
    void settle(SimDatabase database) {
        // Only commits have a result that later calls can change.
    }

    T result() {
        return result;
    }

    void complete() {
        promise.complete(result);
    }

    /** A write. Wipes and purges never share a statement with other writes. */
    static final class Commit extends SimCall<ReplicaStorage.CommitResult> {
        private final ReplicaStorage.Write write;

        /**
         * @param overwrites whether to replace even newer rows, as a mutant does
         */
        Commit(ReplicaStorage.Write write, boolean overwrites) {
            super(
                    database -> overwrites ? database.overwrite(write) : database.commit(write),
                    write.clearRows() || write.removal().isPresent());
            this.write = write;
        }

        @Override
        void settle(SimDatabase database) {
            database.rows().markSuperseded(write, result());
        }
    }
}
