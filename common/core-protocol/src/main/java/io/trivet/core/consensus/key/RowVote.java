package io.trivet.core.consensus.key;

import io.trivet.core.consensus.election.Proposer;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.PartitionMetadata;
import io.trivet.core.data.Row;
import io.trivet.core.topology.Quorum;
import io.trivet.core.topology.WorkerSet;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Collects the rows that the replicas store for one key, and decides which row counts. Any one replica may have lost
 * its row, or may return an older one. docs/explanation/damage.md has the rules.
 */
final class RowVote {

    enum Verdict {
        /** A majority of the voters supports the row of the verified leader. Any newer row is an orphan. */
        OWN_ROW,
        /** The newest row counts, as in Paxos. Without any row, the key is absent. */
        NEWEST_ROW,
        /** The key was deleted and purged, although a replica still has a row. */
        PURGED,
        IN_DOUBT
    }

    private final Proposer proposer;
    private final WorkerSet voters;
    private final int self;
    private final boolean ownRowIsChosen;
    private final Map<Integer, Optional<Row>> rows = new TreeMap<>();
    private WorkerSet answered = WorkerSet.empty();
    private PartitionMetadata metadata = PartitionMetadata.NONE;

    /** @param ownRowIsChosen whether the leader's own replica stores the chosen row, unless it is damaged */
    RowVote(Proposer proposer, boolean ownRowIsChosen) {
        this.proposer = proposer;
        this.voters = proposer.config().voters();
        this.self = proposer.env().self();
        this.ownRowIsChosen = ownRowIsChosen;
    }

    /** An unreadable row counts for no quorum, because it may have been the newest (rule unreadable-is-not-absent). */
    void add(int worker, ReplicaResponse.RowsOrUnreadable response) {
        answered = answered.with(worker);
        if (response instanceof ReplicaResponse.Rows found) {
            rows.put(worker, found.first());
        }
    }

    /** Whether enough replicas have answered for a verdict, if all their rows are equal. */
    boolean hasEnoughAnswers() {
        return proposer.isQuorum(answered) && (!ownRowIsChosen || answered.contains(self));
    }

    /** Only the watermark tells whether a voter without a row has missed a write, or has purged the key. */
    boolean needsMetadata() {
        return newest().isPresent() && (!votersWithoutRow().isEmpty() || reliesOnOwnRow() && ownRow().isEmpty());
    }

    void setMetadata(PartitionMetadata chosen) {
        metadata = chosen;
    }

    Verdict verdict() {
        if (reliesOnOwnRow() && isMajority(replicasWith(this::supportsOwnRow))) {
            return Verdict.OWN_ROW;
        }
        if (!proposer.isQuorum(readable()) || isTied()) {
            return Verdict.IN_DOUBT;
        }
        boolean purged = mayBePurged() && (isMajority(votersWithoutRow()) || isSameAsAbsent(newest()));
        return purged ? Verdict.PURGED : Verdict.NEWEST_ROW;
    }

    /** Whether the leader should wait a little for the remaining replicas. */
    boolean isDisputed() {
        return verdict() == Verdict.IN_DOUBT || contradictsOwnRow();
    }

    /** Either the leader's disk is damaged, or too few voters answer to show that the other row is an orphan. */
    boolean contradictsOwnRow() {
        return reliesOnOwnRow() && verdict() != Verdict.OWN_ROW && !opponents().isEmpty() && !hasOnlyMissedAPurge();
    }

    private boolean reliesOnOwnRow() {
        return ownRowIsChosen && rows.containsKey(self);
    }

    private boolean supportsOwnRow(Optional<Row> other) {
        return proposer.witness().supports(ownRow().map(Row::stamp), other.map(Row::stamp), metadata)
                || ownRow().isEmpty() && isSameAsAbsent(other);
    }

    private WorkerSet opponents() {
        return replicasWith(row -> !supportsOwnRow(row)).minus(proposer.config().joiningReplicas());
    }

    /** All voters had a row this old, so one lost it, or it is back after a purge (rule compare-before-watermark). */
    private boolean mayBePurged() {
        return !votersWithoutRow().isEmpty()
                && newest().filter(row -> proposer.witness().wasOnAllVoters(row.stamp(), metadata))
                        .isPresent();
    }

    private boolean isTied() {
        return mayBePurged()
                && !isMajority(votersWithoutRow())
                && replicasWith(Optional::isPresent).size() == 1
                && newest().filter(metadata::covers).isEmpty();
    }

    /** A purge is sent only once, so even a majority can keep the tombstone. */
    private boolean hasOnlyMissedAPurge() {
        return rows.values().stream().flatMap(Optional::stream).allMatch(metadata::covers);
    }

    /** Other sites may still need the tombstone of a shared key. */
    private boolean isSameAsAbsent(Optional<Row> row) {
        return row.filter(metadata::covers)
                .filter(tombstone -> tombstone.state().clock().shared().isEmpty())
                .isPresent();
    }

    /** Returns the replicas whose readable answer only damage can explain. */
    WorkerSet wrongReplicas() {
        if (contradictsOwnRow() && isMajority(opponents())) {
            // Opponents that differ prove nothing. One may have an orphan, while the other has purged the key.
            boolean agree = replicasStoring(rows.get(opponents().get(0))).containsAll(opponents());
            return agree ? WorkerSet.of(self) : WorkerSet.empty();
        }
        if (!mayBePurged() || isTied() || newest().filter(metadata::covers).isPresent()) {
            return WorkerSet.empty();
        }
        return isMajority(votersWithoutRow()) ? replicasWith(Optional::isPresent) : votersWithoutRow();
    }

    /** A voter that is merely late may have the only good row. */
    boolean lacksOnlyUnreachableVoters() {
        return voters.minus(answered).stream().allMatch(proposer.env().client()::isUnreachable);
    }

    boolean lacksOnlyLeavingVoters() {
        return answered.containsAll(proposer.config().nextVoters())
                && lacksOnlyUnreachableVoters()
                && !voters.minus(readable()).equals(voters)
                && !mayBePurged();
    }

    Optional<Row> newest() {
        return rows.values().stream().flatMap(Optional::stream).max(Comparator.comparing(Row::stamp));
    }

    Optional<Row> ownRow() {
        return rows.get(self);
    }

    WorkerSet answered() {
        return answered;
    }

    WorkerSet readable() {
        return WorkerSet.copyOf(rows.keySet());
    }

    WorkerSet replicasStoring(Optional<Row> row) {
        return replicasWith(stored -> stored.map(Row::stamp).equals(row.map(Row::stamp)));
    }

    /** A joining replica lacks rows without being damaged. */
    private WorkerSet votersWithoutRow() {
        return replicasWith(Optional::isEmpty).minus(proposer.config().joiningReplicas());
    }

    private WorkerSet replicasWith(Predicate<Optional<Row>> test) {
        return WorkerSet.copyOf(rows.keySet().stream()
                .filter(worker -> test.test(rows.get(worker)))
                .toList());
    }

    private boolean isMajority(WorkerSet workers) {
        return new Quorum.Majority(voters).isReachedBy(workers);
    }
}
