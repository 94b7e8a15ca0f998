package io.trivet.core.consensus.key;

import io.trivet.core.consensus.election.ConsensusException;
import io.trivet.core.consensus.election.Leadership;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.RowDamage;
import io.trivet.core.consensus.tracking.SentKeyFilter;
import io.trivet.core.data.Row;
import io.vertx.core.Future;
import java.util.Optional;

/** Makes the leader's own replica store the chosen row of a key. */
record LocalRepair(Leadership leadership, SentKeyFilter sentKeys, KeyQueue queue) {
    private static final int MAX_ATTEMPTS = 3;

    /** Must run as a task in the key's queue. */
    Future<Void> run() {
        return run(1);
    }

    private Future<Void> run(int attempt) {
        if (queue.chosenRow().isStoredLocally()) {
            return Future.succeededFuture();
        }
        if (attempt > MAX_ATTEMPTS) {
            return Future.failedFuture(new ConsensusException("the local replica did not store the chosen row"));
        }
        return askOwnReplica(leadership.proposer().readRequest(queue.key()))
                .compose(response -> response instanceof ReplicaResponse.Rows rows
                        ? reconcile(rows.first())
                        : replaceUnreadableRow())
                .compose(done -> run(attempt + 1));
    }

    private Future<Void> reconcile(Optional<Row> local) {
        if (queue.chosenRow().isSameAs(local)) {
            queue.chosenRow().markStoredLocally();
            return Future.succeededFuture();
        }
        if (queue.chosenRow().isBelow(local)) {
            return queue.overwriteOrphan();
        }
        return store(queue.chosenRow().row().orElseThrow());
    }

    /** The key may leave the cache even if its row stays unreadable, because nobody trusts such a row. */
    private Future<Void> replaceUnreadableRow() {
        leadership.reportDamage(queue.key(), leadership.env().self(), RowDamage.Kind.UNREADABLE);
        return queue.chosenRow()
                .row()
                .map(row -> store(row).onSuccess(tried -> queue.chosenRow().markStoredLocally()))
                .orElseGet(queue::overwriteOrphan);
    }

    private Future<Void> store(Row row) {
        sentKeys.add(queue.key());
        return askOwnReplica(leadership.proposer().acceptRequest(queue.key(), row))
                .map(accepted -> {
                    queue.chosenRow().onLocalAccept(row, accepted.stored().get(0));
                    return null;
                });
    }

    private <R> Future<R> askOwnReplica(ReplicaRequest<R> request) {
        return leadership.proposer().ask(leadership.env().self(), request);
    }
}
