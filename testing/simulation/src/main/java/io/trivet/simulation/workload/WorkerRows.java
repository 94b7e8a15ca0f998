package io.trivet.simulation.workload;

import io.trivet.core.consensus.replica.InMemoryRows;
import io.trivet.core.data.Row;
import io.trivet.core.topology.PartitionConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The rows in the database of one worker. The number is empty if the cluster map lacks that worker. */
public record WorkerRows(String name, Optional<Integer> number, InMemoryRows stored) {
    /**
     * Finds voters that differ. Reads cannot show them, because reads are correct as long as a quorum is. Also checks
     * the second half of invariant 8: a removed replica has dropped its rows.
     */
    public static Optional<String> findDifference(
            int partition, PartitionConfig config, List<WorkerRows> workers, Predicate<Row> isCompared) {
        Map<String, List<Row.Entry>> rowsByVoter = new TreeMap<>();
        String subject = "p" + partition + " has the config " + config;
        for (WorkerRows worker : workers) {
            List<Row.Entry> rows = worker.stored.entries(partition).stream()
                    .filter(entry -> !worker.stored.isUnreadable(partition, entry.key()))
                    .filter(entry -> isCompared.test(entry.row()))
                    .toList();
            if (worker.number.filter(config.voters()::contains).isPresent()) {
                rowsByVoter.put(worker.name, rows);
            } else if (worker.number.filter(config::isReplica).isEmpty() && !rows.isEmpty()) {
                return Optional.of(subject + ", but " + worker.name + " still stores " + rows);
            }
        }
        return Set.copyOf(rowsByVoter.values()).size() == 1
                ? Optional.empty()
                : Optional.of(subject + ", and its voters differ: " + rowsByVoter);
    }
}
