package io.trivet.simulation.world;

import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.vertx.core.Promise;
import java.util.function.Function;

/** One thing that a process asks of its database, with whoever waits for it. Several travel in one statement. */
class SimCall<T> {
    private final Promise<T> promise = Promise.promise();
    private final Function<SimDatabase, T> body;
    private final boolean exclusive;
    private T result;

    /** @param exclusive whether it shares its statement with no other */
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

    /** After all calls of a statement of several were executed. */
    void settle(SimDatabase database) {
        // only writes have to look back
    }

    T result() {
        return result;
    }

    void complete() {
        promise.complete(result);
    }

    /** To wipe or to purge never shares a statement with writes of rows. */
    static final class Commit extends SimCall<ReplicaStorage.CommitResult> {
        private final ReplicaStorage.Write write;

        /** @param overwrites whether it stores its rows whatever is there already: a mutant's */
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
