package io.trivet.core.planning;

import io.trivet.core.topology.PartitionPlacement;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Chooses the preferred leaders of a target placement, so that all workers lead about equally many partitions.
 * With {@code LEADER_ZONES}, only a partition's replicas in the best zone may lead, and each zone is balanced apart.
 *
 * <p>Current preferred leaders stay where possible. A busy worker may share no partition with an idle worker, so
 * leadership can also move along a chain of workers.
 */
final class PreferredLeaderBalancer {

    private static final int NONE = -1;

    private final PlacementDraft draft;
    private final PlacementCandidates candidates;
    private final int[] leaderOf;
    private final int[] leaderCount;

    PreferredLeaderBalancer(PlacementDraft draft, List<PartitionPlacement> previous) {
        this.draft = draft;
        this.candidates = draft.candidates();
        this.leaderCount = new int[candidates.size()];
        this.leaderOf = new int[draft.partitionCount()];
        Arrays.fill(leaderOf, NONE);
        for (int partition = 0; partition < leaderOf.length; partition++) {
            int worker = candidates.indexOf(previous.get(partition).preferredLeader());
            if (worker >= 0 && draft.holds(worker, partition) && isSameRank(worker, leastBusy(partition))) {
                assign(partition, worker);
            }
        }
    }

    /** Returns the index of each partition's preferred leader. */
    int[] balance() {
        for (int partition = 0; partition < leaderOf.length; partition++) {
            if (leaderOf[partition] == NONE) {
                assign(partition, leastBusy(partition));
            }
        }
        candidates.workers().map(candidates::leaderRank).distinct().forEach(rank -> {
            IntSummaryStatistics counts =
                    withRank(rank).map(worker -> leaderCount[worker]).summaryStatistics();
            evenOut(rank, (int) Math.ceil(counts.getAverage()));
            evenOut(rank, (int) Math.floor(counts.getAverage()));
        });
        return leaderOf;
    }

    private IntStream withRank(int rank) {
        return candidates.workers().filter(worker -> candidates.leaderRank(worker) == rank);
    }

    private boolean isSameRank(int worker, int other) {
        return candidates.leaderRank(worker) == candidates.leaderRank(other);
    }

    /** Moves leadership from workers with more than {@code limit} partitions to workers with fewer. */
    private void evenOut(int rank, int limit) {
        for (int partition = 0; partition < leaderOf.length; partition++) {
            int other = leastBusy(partition);
            if (candidates.leaderRank(other) == rank
                    && leaderCount[leaderOf[partition]] > limit
                    && leaderCount[other] < limit) {
                assign(partition, other);
            }
        }
        boolean found = true;
        while (found) {
            found = handOverAlongChain(rank, limit);
        }
    }

    /** Applies the shortest chain of handovers, found by breadth-first search. Returns false if none exists. */
    private boolean handOverAlongChain(int rank, int limit) {
        int[][] leads = partitionsByLeader();
        int[] received = new int[candidates.size()];
        Arrays.fill(received, NONE);
        boolean[] seen = new boolean[candidates.size()];
        ArrayDeque<Integer> queue = new ArrayDeque<>();
        withRank(rank).filter(worker -> leaderCount[worker] > limit).forEach(worker -> {
            seen[worker] = true;
            queue.add(worker);
        });
        while (!queue.isEmpty()) {
            for (int partition : leads[queue.remove()]) {
                for (int worker : draft.workersOf(partition)) {
                    if (!seen[worker] && candidates.leaderRank(worker) == rank) {
                        seen[worker] = true;
                        received[worker] = partition;
                        if (leaderCount[worker] < limit) {
                            handOver(worker, received);
                            return true;
                        }
                        queue.add(worker);
                    }
                }
            }
        }
        return false;
    }

    /** Applies a chain backwards from its last worker. */
    private void handOver(int end, int[] received) {
        int worker = end;
        while (received[worker] != NONE) {
            int partition = received[worker];
            int former = leaderOf[partition];
            assign(partition, worker);
            worker = former;
        }
    }

    private int[][] partitionsByLeader() {
        int[][] leads = new int[candidates.size()][];
        int[] filled = new int[candidates.size()];
        Arrays.setAll(leads, worker -> new int[leaderCount[worker]]);
        for (int partition = 0; partition < leaderOf.length; partition++) {
            int worker = leaderOf[partition];
            leads[worker][filled[worker]++] = partition;
        }
        return leads;
    }

    /** Chooses among the replicas with the best rank. */
    private int leastBusy(int partition) {
        int[] workers = draft.workersOf(partition);
        int least = workers[0];
        for (int worker : workers) {
            boolean winsTie = leaderCount[worker] == leaderCount[least] && worker < least;
            boolean better = isSameRank(worker, least)
                    ? leaderCount[worker] < leaderCount[least] || winsTie
                    : candidates.leaderRank(worker) < candidates.leaderRank(least);
            if (better) {
                least = worker;
            }
        }
        return least;
    }

    private void assign(int partition, int worker) {
        if (leaderOf[partition] != NONE) {
            leaderCount[leaderOf[partition]]--;
        }
        leaderOf[partition] = worker;
        leaderCount[worker]++;
    }
}
