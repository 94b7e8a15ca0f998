package io.trivet.core.consensus.replica;

import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.consensus.protocol.ReplicaStorage.CommitResult;
import io.trivet.core.consensus.protocol.ReplicaStorage.Write;
import io.vertx.core.Future;
import java.util.function.Function;

/**
 * What an acceptor decided: first what to do at the store, then what to say. The acceptor never holds a store itself,
 * so it cannot say a thing before it is durable.
 */
public sealed interface AcceptorDecision {
    Future<ReplicaResponse> execute(ReplicaStorage storage);

    /** Nothing to store. */
    record Reply(ReplicaResponse response) implements AcceptorDecision {
        @Override
        public Future<ReplicaResponse> execute(ReplicaStorage storage) {
            return Future.succeededFuture(response);
        }
    }

    /** To be said when this is durable. */
    record Commit(Write write, Function<CommitResult, ReplicaResponse> toResponse) implements AcceptorDecision {
        @Override
        public Future<ReplicaResponse> execute(ReplicaStorage storage) {
            return storage.commit(write).map(toResponse);
        }
    }

    /** To be said of what the store answers. */
    record Query<T>(Function<ReplicaStorage, Future<T>> query, Function<T, ReplicaResponse> toResponse)
            implements AcceptorDecision {
        @Override
        public Future<ReplicaResponse> execute(ReplicaStorage storage) {
            return query.apply(storage).map(toResponse);
        }
    }
}
