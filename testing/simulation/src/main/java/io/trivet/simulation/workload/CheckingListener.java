package io.trivet.simulation.workload;

import io.trivet.core.consensus.protocol.ConsensusListener;
import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.consensus.protocol.RowDamage;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.PartitionMetadata;
import io.trivet.core.data.Row;
import io.trivet.core.topology.PartitionConfig;
import java.util.Optional;

/** Passes the consensus events of one node to the invariants, the counters and the trace. */
public final class CheckingListener implements ConsensusListener {
    private final TestedCluster cluster;
    private final Object node;

    public CheckingListener(TestedCluster cluster, Object node) {
        this.cluster = cluster;
        this.node = node;
    }

    @Override
    public void onElected(int partition, Ballot ballot, PartitionConfig config) {
        cluster.counters().elections++;
        cluster.onElected(partition, ballot.worker());
        cluster.invariants().onElected(partition, ballot, config);
        cluster.trace().add(() -> node + " leads p" + partition + " " + ballot + " with config " + config);
    }

    @Override
    public void onBallotRenewed(int partition, Ballot from, Ballot to, boolean kept) {
        cluster.counters().ballotRenewals++;
        cluster.trace()
                .add(() -> node + " renews its ballot for p" + partition + " " + from + " to " + to
                        + (kept ? " and keeps its cache" : " and clears its cache"));
    }

    @Override
    public void onLeadershipEnded(int partition, Ballot ballot, String reason) {
        cluster.trace().add(() -> node + " stops leading p" + partition + " " + ballot + ": " + reason);
    }

    @Override
    public void onProposed(int partition, Bytes key, Row row, String reason) {
        cluster.invariants().onRowSent(partition, key, row);
        count(reason);
        cluster.trace().add(() -> node + " sends p" + partition + "/" + name(key) + " " + row + " (" + reason + ")");
    }

    private void count(String reason) {
        if (reason.equals("restamp")) {
            cluster.counters().restamps++;
        } else if (reason.endsWith("orphan")) {
            cluster.counters().orphansOverwritten++;
        }
    }

    @Override
    public void onChosen(int partition, Ballot ballot, Bytes key, Row row) {
        cluster.counters().chosen++;
        cluster.trace().add(() -> node + " has chosen p" + partition + "/" + name(key) + " " + row);
    }

    @Override
    public void onLearned(int partition, Ballot ballot, Bytes key, Optional<Row> row) {
        cluster.invariants().onRowLearned(partition, ballot, key, row);
        cluster.trace()
                .add(() -> node + " learns p" + partition + "/" + name(key) + " "
                        + row.map(Row::toString).orElse("absent") + " under " + ballot);
    }

    @Override
    public void onViolation(String facts) {
        cluster.invariants().report("self-check of " + node + ": " + facts);
    }

    @Override
    public void onListed(boolean isCached) {
        cluster.counters().cachedPages += isCached ? 1 : 0;
    }

    @Override
    public void onDamage(RowDamage damage) {
        cluster.trace().add(() -> node + " reports " + damage);
        if (!cluster.invariants().damage().explains(damage)) {
            cluster.invariants().report("invariant 12: " + node + " wrongly reports " + damage);
        }
    }

    @Override
    public void onKeyInDoubt(int partition, Bytes key) {
        cluster.counters().doubts++;
        cluster.trace().add(() -> node + " doubts p" + partition + "/" + name(key));
        DamageLog damage = cluster.invariants().damage();
        if (!damage.wasDamaged(key) && !damage.wasDamaged(PartitionMetadata.KEY)) {
            cluster.invariants().report("invariant 12: " + node + " wrongly doubts p" + partition + "/" + name(key));
        }
    }

    @Override
    public void onInternalError(int partition, Throwable bug) {
        cluster.invariants().report("internal error at " + node + " in p" + partition + ": " + bug);
    }

    @Override
    public void onVerified(int partition, Ballot ballot) {
        cluster.counters().verified++;
        cluster.invariants().onVerified(partition, ballot);
        cluster.trace().add(() -> node + " has verified p" + partition + " " + ballot);
    }

    @Override
    public void onSynced(int partition, Ballot ballot) {
        cluster.counters().synced++;
        cluster.trace().add(() -> node + " has synced p" + partition + " " + ballot);
        cluster.invariants().onSynced(partition, ballot.epoch());
    }

    @Override
    public void onPurge(int partition, Ballot ballot, Bytes key, Row tombstone) {
        cluster.counters().purges++;
        cluster.invariants().onPurge(partition, ballot, key, tombstone);
        cluster.trace().add(() -> node + " purges p" + partition + "/" + name(key) + " " + tombstone);
    }

    public static String describeCommit(ReplicaStorage.Write write, ReplicaStorage.CommitResult result) {
        StringBuilder text = new StringBuilder("p").append(write.partition());
        write.acceptorState()
                .ifPresent(state -> text.append(" promise ")
                        .append(state.promised())
                        .append(" config ")
                        .append(state.config().map(String::valueOf).orElse("-")));
        text.append(write.clearRows() ? " and clears" : "");
        for (int i = 0; i < write.rows().size(); i++) {
            text.append(" ")
                    .append(name(write.rows().get(i).key()))
                    .append(" ")
                    .append(write.rows().get(i).row());
            text.append(" ").append(result.rows().get(i));
        }
        write.removal().ifPresent(removal -> text.append(" without ").append(name(removal.key())));
        return text.toString();
    }

    private static String name(Bytes key) {
        return key.equals(PartitionMetadata.KEY) ? "watermark" : key.toString();
    }
}
