package io.trivet.core.consensus.key;

import io.trivet.core.consensus.election.ConsensusException;
import io.trivet.core.consensus.election.Leadership;
import io.trivet.core.consensus.election.Proposer;
import io.trivet.core.consensus.election.RetryingRequest;
import io.trivet.core.consensus.election.Witness;
import io.trivet.core.consensus.protocol.KeyInDoubtException;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaResponse.RowsOrUnreadable;
import io.trivet.core.consensus.protocol.ReplicaResponse.StampOrUnreadable;
import io.trivet.core.consensus.protocol.RowDamage;
import io.trivet.core.consensus.tracking.MissedWrites;
import io.trivet.core.data.PartitionMetadata;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Finds the chosen row of a key that is not cached. It never relies on one disk alone (rule load-with-a-witness). A
 * verified leader takes its own row if a {@link Witness} has the same stamp. Otherwise a {@link RowVote} decides.
 */
final class KeyLearner {

    /** Smaller values load even when memory is full. The number of keys bounds them. */
    static final int SMALL_VALUE_BYTES = 1 << 10;

    static final ConsensusException NO_MEMORY = new ConsensusException("there was no memory to load a key");

    private final KeyContext context;
    private final Leadership leadership;
    private final Proposer proposer;
    private final KeyQueue.Cache cache;
    private final KeyQueue queue;
    private long reservedBytes;
    private long missingBytes;

    KeyLearner(KeyContext context, KeyQueue.Cache cache, KeyQueue queue) {
        this.context = context;
        this.leadership = context.leadership();
        this.proposer = leadership.proposer();
        this.cache = cache;
        this.queue = queue;
    }

    /**
     * Must run as a task in the key's queue. Fails with a {@link KeyInDoubtException} or with {@link #NO_MEMORY}, or
     * ends the leadership.
     */
    Future<Void> learn() {
        return read().andThen(result -> {
            context.memory().release(reservedBytes);
            if (result.cause() == NO_MEMORY) {
                return; // Nothing was learned, and another leader would only get the same load.
            }
            boolean inDoubt = result.cause() instanceof KeyInDoubtException;
            cache.setInDoubt(queue.key(), inDoubt);
            if (result.failed() && !inDoubt) {
                leadership.resign("a key could not be loaded: " + result.cause().getMessage());
            }
        });
    }

    private Future<Void> read() {
        // The verification has skipped the keys in doubt.
        boolean ownRowIsChosen = leadership.wasVerified() && !cache.isInDoubt(queue.key());
        return ownRowIsChosen && proposer.witness().exists() ? readOwnRow() : readAllReplicas(ownRowIsChosen);
    }

    private Future<Void> readOwnRow() {
        ReplicaRequest.ReadStamp read =
                new ReplicaRequest.ReadStamp(proposer.partition(), proposer.ballot(), queue.key());
        // A replica that first needs the row's page in its commit makes all writes of its lane wait for the disk.
        boolean warmsAll = leadership.env().client().hasSlowReads() && queue.hasWaitingWrite();
        Future<StampOrUnreadable> witness =
                warmsAll ? proposer.witness().askAll(read) : proposer.witness().ask(read);
        return proposer.ask(leadership.env().self(), proposer.readRequest(queue.key()))
                .compose(own ->
                        fitsInMemory(own) ? witness.compose(stamp -> useIfEqual(own, stamp)) : retryWhenMemoryIsFree());
    }

    private Future<Void> useIfEqual(RowsOrUnreadable own, StampOrUnreadable witness) {
        if (own instanceof ReplicaResponse.Rows rows
                && witness.equals(new ReplicaResponse.Stamp(rows.first().map(Row::stamp)))) {
            return use(rows.first(), true);
        }
        context.sent().missed().suspect(queue.key());
        return readAllReplicas(true);
    }

    private Future<Void> readAllReplicas(boolean ownRowIsChosen) {
        RowVote vote = new RowVote(proposer, ownRowIsChosen);
        return newRead(proposer.replicas())
                .sendUntil(countIn(vote, vote::hasEnoughAnswers))
                .compose(enough -> missingBytes > 0
                        ? retryWhenMemoryIsFree()
                        : loadMetadata(vote)
                                .compose(loaded -> askRemainingIfDisputed(vote))
                                .compose(asked -> missingBytes > 0 ? retryWhenMemoryIsFree() : decide(vote)));
    }

    private RetryingRequest<RowsOrUnreadable> newRead(WorkerSet replicas) {
        return proposer.newRequest(replicas, proposer.readRequest(queue.key()));
    }

    private RetryingRequest.Listener<RowsOrUnreadable> countIn(RowVote vote, BooleanSupplier isEnough) {
        return (worker, response) -> {
            if (!fitsInMemory(response)) {
                return true;
            }
            vote.add(worker, response);
            return isEnough.getAsBoolean();
        };
    }

    /** The metadata itself and the cluster map are never purged. */
    private Future<Void> loadMetadata(RowVote vote) {
        boolean purgeable = leadership.env().hasAcceptor() && !queue.key().equals(PartitionMetadata.KEY);
        return purgeable && vote.needsMetadata()
                ? cache.metadata().onSuccess(vote::setMetadata).mapEmpty()
                : Future.succeededFuture();
    }

    /** The wait is short, because these replicas may be down. A late answer is not a failure. */
    private Future<Void> askRemainingIfDisputed(RowVote vote) {
        WorkerSet remaining = proposer.replicas()
                .minus(vote.answered())
                .filter(worker -> !leadership.env().client().isUnreachable(worker));
        if (remaining.isEmpty() || !vote.isDisputed()) {
            return Future.succeededFuture();
        }
        return newRead(remaining)
                .withTimeout(leadership.timeLimits().repairMillis())
                .sendUntil(countIn(vote, () -> vote.answered().containsAll(remaining)))
                .transform(answeredOrLate -> loadMetadata(vote));
    }

    private Future<Void> decide(RowVote vote) {
        if (proposer.hasEnded()) {
            return Future.failedFuture(ConsensusException.LEADERSHIP_ENDED);
        }
        noteDifferences(vote);
        return switch (vote.verdict()) {
            case OWN_ROW -> use(vote.ownRow(), true);
            case NEWEST_ROW -> useNewestRow(vote);
            case PURGED -> queue.overwriteOrphan();
            case IN_DOUBT -> resolveIfAllowed(vote);
        };
    }

    private void noteDifferences(RowVote vote) {
        MissedWrites missed = context.sent().missed();
        vote.answered().minus(vote.readable()).stream().forEach(worker -> {
            leadership.reportDamage(queue.key(), worker, RowDamage.Kind.UNREADABLE);
            missed.add(worker, queue.key(), RowStamp.NONE);
        });
        vote.wrongReplicas().stream().forEach(worker -> {
            leadership.reportDamage(queue.key(), worker, RowDamage.Kind.WRONG);
            missed.add(worker, queue.key(), RowStamp.NONE);
        });
        if (vote.contradictsOwnRow()) {
            leadership.distrustOwnRows();
        }
    }

    private Future<Void> useNewestRow(RowVote vote) {
        Optional<Row> newest = vote.newest();
        WorkerSet storing = vote.replicasStoring(newest);
        if (proposer.isQuorum(storing)) {
            return use(newest, storing.contains(leadership.env().self()));
        }
        // Too few replicas store this row to know whether it was chosen, so write it again under our own ballot.
        // With its old stamp it could be read now and lost later (rule restamp-before-use). The write must finish
        // before the key's next task starts (rule finish-every-write).
        Row row = newest.orElseThrow();
        return queue.propose(row.withBallot(proposer.ballot()), "restamp");
    }

    /** A key without any readable row is deleted. That is impossible for the metadata, which a tombstone needs. */
    private Future<Void> resolveIfAllowed(RowVote vote) {
        boolean allowed = leadership.resolvesDoubts() && vote.lacksOnlyUnreachableVoters();
        if (allowed && vote.newest().isPresent()) {
            return useNewestRow(vote);
        }
        return allowed && !queue.key().equals(PartitionMetadata.KEY)
                ? queue.overwriteOrphan()
                : Future.failedFuture(
                        new KeyInDoubtException(queue.key(), vote.newest(), vote.lacksOnlyLeavingVoters()));
    }

    private Future<Void> use(Optional<Row> row, boolean isStoredLocally) {
        queue.chosenRow().learn(row, isStoredLocally);
        return Future.succeededFuture();
    }

    /** The size of a value is unknown until it arrives. A value that does not fit in memory is read again later. */
    private boolean fitsInMemory(RowsOrUnreadable response) {
        int size = response instanceof ReplicaResponse.Rows rows
                ? rows.first().map(found -> found.state().variableBytes()).orElse(0)
                : 0;
        // Every write needs the metadata, including those that free memory (rule load-to-end-intents).
        if (size > SMALL_VALUE_BYTES && reservedBytes == 0 && !queue.key().equals(PartitionMetadata.KEY)) {
            missingBytes = size;
            return tryReserve();
        }
        return true;
    }

    private boolean tryReserve() {
        if (context.memory().tryReserve(missingBytes, queue.hasWaitingEndOfIntent())) {
            reservedBytes = missingBytes;
            missingBytes = 0;
        }
        return missingBytes == 0;
    }

    private Future<Void> retryWhenMemoryIsFree() {
        return retryWhenMemoryIsFree(
                leadership.nowMillis() + leadership.settings().times().quorumTimeoutMillis());
    }

    private Future<Void> retryWhenMemoryIsFree(long deadlineMillis) {
        return leadership
                .env()
                .scheduler()
                .delay(leadership.settings().times().resendMillis())
                .compose(elapsed -> {
                    if (leadership.hasEnded() || leadership.nowMillis() >= deadlineMillis) {
                        return Future.failedFuture(NO_MEMORY);
                    }
                    return tryReserve() ? read() : retryWhenMemoryIsFree(deadlineMillis);
                });
    }
}
