package io.trivet.core.listing;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.PartitionMetadata;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.IntFunction;

/**
 * The verified leaders of some partitions in one lane, for as long as no other leader can have written. Most lists
 * ask for the same partitions, so they share a group and its confirmations.
 */
final class LeaderGroup {

    private final Scheduler scheduler;
    private final List<Integer> partitions = new ArrayList<>();
    private final List<Integer> skipped = new ArrayList<>();
    private final List<Leader> leaders = new ArrayList<>();
    private final List<Integer> generations = new ArrayList<>();
    private final Map<Integer, Leader> byPartition = new HashMap<>();
    private Optional<Future<Void>> nextConfirmation = Optional.empty();

    LeaderGroup(List<Integer> requested, IntFunction<Optional<Leader>> verifiedLeader, Scheduler scheduler) {
        this.scheduler = scheduler;
        for (int partition : requested) {
            Optional<Leader> leader = verifiedLeader.apply(partition);
            if (leader.isEmpty()) {
                skipped.add(partition);
            } else if (byPartition.put(partition, leader.get()) == null) {
                partitions.add(partition);
                leaders.add(leader.get());
                generations.add(leader.get().observers().generation());
            }
        }
    }

    /** A list also needs the time up to which values have expired (rule follow-the-stored-time). */
    static boolean isVerified(Leader leader) {
        boolean knowsMetadata = leader.cache().isKnown(PartitionMetadata.KEY);
        return leader.leadership().isLeading() && leader.leadership().isVerified() && knowsMetadata;
    }

    List<Integer> partitions() {
        return partitions;
    }

    /** Returns the requested partitions without a verified leader. */
    List<Integer> skipped() {
        return skipped;
    }

    List<Leader> leaders() {
        return leaders;
    }

    /** Requires at least one leader. */
    ReplicaEnvironment env() {
        return leaders.get(0).leadership().env();
    }

    /** Returns null if the partition is not in this group. */
    Leader leaderOf(int partition) {
        return byPartition.get(partition);
    }

    /** Whether a new group for these partitions would be the same. */
    boolean serves(List<Integer> requested) {
        return skipped.isEmpty() && partitions.equals(requested) && isUnchanged();
    }

    /** Whether no other leader has written. In a renewal, a ballot is not proof (rule folder-needs-same-leaders). */
    boolean isUnchanged() {
        for (int i = 0; i < leaders.size(); i++) {
            if (leaders.get(i).observers().generation() != generations.get(i)) {
                return false;
            }
        }
        return true;
    }

    long latestWallClockMillis() {
        return leaders.stream()
                .mapToLong(each -> each.leadership().wallClockMillis())
                .max()
                .orElseThrow();
    }

    long expiryCutoff() {
        return leaders.stream()
                .mapToLong(each -> each.expiryCutoff().orElse(0))
                .min()
                .orElseThrow();
    }

    boolean canUseExpiryCutoff() {
        return leaders.stream().allMatch(each -> each.expiryCutoff().isPresent());
    }

    NavigableSet<Bytes> dirtyKeys(KeySpan span) {
        NavigableSet<Bytes> dirty = new TreeSet<>(span.order());
        for (Leader leader : leaders) {
            if (leader.cache().mayHaveDirtyKeys()) {
                leader.cache().dirtyKeys().stream().filter(span::contains).forEach(dirty::add);
            }
        }
        return dirty;
    }

    /** Confirms that no other leader can have written to these partitions before this call. */
    Future<Void> confirm() {
        if (nextConfirmation.isEmpty()) {
            Future<Void> endOfTurn = Future.future(turn -> scheduler.runAtEndOfTurn(turn::complete));
            nextConfirmation = Optional.of(endOfTurn.compose(now -> confirmNow()));
        }
        return nextConfirmation.get();
    }

    private Future<Void> confirmNow() {
        nextConfirmation = Optional.empty();
        return Future.all(leaders.stream()
                        .map(each -> each.confirmation().request())
                        .toList())
                .compose(confirmed -> isUnchanged()
                        ? Future.succeededFuture()
                        : Future.failedFuture("the leader changed during the listing"));
    }
}
