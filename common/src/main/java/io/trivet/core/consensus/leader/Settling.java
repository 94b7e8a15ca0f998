package io.trivet.core.consensus.leader;

import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.Row;
import io.vertx.core.Future;
import java.util.Optional;

/**
 * Brings the leader's own acceptor to hold exactly what is known of a key. It may hold less, when it missed a row; or
 * more, an orphan of a lower ballot, which is then covered by the known row under this one.
 */
final class Settling {
    private static final int TRIES = 3;

    private final Leader leader;
    private final KeyQueue queue;
    private final ChosenRow chosenRow;

    Settling(Leader leader, KeyQueue queue) {
        this.leader = leader;
        this.queue = queue;
        this.chosenRow = queue.chosenRow();
    }

    /** In the key's turn. */
    Future<Void> settle() {
        return attempt(1);
    }

    private Future<Void> attempt(int number) {
        if (chosenRow.isStoredLocally()) {
            return Future.succeededFuture();
        }
        if (number > TRIES) {
            return Future.failedFuture(new ConsensusException("the own acceptor does not take the known row"));
        }
        Proposer proposer = leader.proposer();
        ReplicaRequest read = proposer.readRequest(queue.key());
        return ask(proposer, read)
                .compose(response ->
                        bring(((ReplicaResponse.Rows) response).rows().get(0)))
                .compose(done -> attempt(number + 1));
    }

    private Future<Void> bring(Optional<Row> own) {
        Optional<Row> known = chosenRow.row();
        if (own.map(Row::stamp).equals(known.map(Row::stamp))) {
            chosenRow.markStoredLocally();
            return Future.succeededFuture();
        }
        boolean above = own.isPresent()
                && (known.isEmpty() || own.get().stamp().isAbove(known.get().stamp()));
        return above ? queue.overwriteOrphan(own.get()) : push(known.orElseThrow());
    }

    private Future<Void> push(Row row) {
        Proposer proposer = leader.proposer();
        leader.sentKeys().add(queue.key());
        ReplicaRequest accept = proposer.acceptRequest(queue.key(), row);
        return ask(proposer, accept).map(response -> {
            chosenRow.onLocalAccept(
                    row, ((ReplicaResponse.Accepted) response).stored().get(0));
            return null;
        });
    }

    private Future<ReplicaResponse> ask(Proposer proposer, ReplicaRequest request) {
        return RetryingRequest.sendToOne(
                proposer,
                leader.env().self(),
                request,
                leader.settings().times().quorumTimeoutMillis());
    }
}
