package io.trivet.core.planning;

import io.trivet.core.topology.PartitionPlacement;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;

/**
 * Chooses the preferred leaders of a target placement, so that all workers lead about equally many partitions.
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
            if (worker >= 0 && draft.holds(worker, partition)) {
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
        int fewest = leaderOf.length / candidates.size();
        int most = (leaderOf.length + candidates.size() - 1) / candidates.size();
        evenOut(most);
        evenOut(fewest);
        return leaderOf;
    }

    /** Moves leadership from workers with more than {@code limit} partitions to workers with fewer. */
    private void evenOut(int limit) {
        for (int partition = 0; partition < leaderOf.length; partition++) {
            int other = leastBusy(partition);
            if (leaderCount[leaderOf[partition]] > limit && leaderCount[other] < limit) {
                assign(partition, other);
            }
        }
        boolean found = true;
        while (found) {
            found = handOverAlongChain(limit);
        }
    }

    /** Applies the shortest chain of handovers, found by breadth-first search. Returns false if none exists. */
    private boolean handOverAlongChain(int limit) {
        int[][] leads = partitionsByLeader();
        int[] received = new int[candidates.size()];
        Arrays.fill(received, NONE);
        boolean[] seen = new boolean[candidates.size()];
        ArrayDeque<Integer> queue = new ArrayDeque<>();
        candidates.workers().filter(worker -> leaderCount[worker] > limit).forEach(worker -> {
            seen[worker] = true;
            queue.add(worker);
        });
        while (!queue.isEmpty()) {
            for (int partition : leads[queue.remove()]) {
                for (int worker : draft.workersOf(partition)) {
                    if (!seen[worker]) {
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

    private int leastBusy(int partition) {
        int[] workers = draft.workersOf(partition);
        int least = workers[0];
        for (int worker : workers) {
            boolean winsTie = leaderCount[worker] == leaderCount[least] && worker < least;
            least = leaderCount[worker] < leaderCount[least] || winsTie ? worker : least;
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
