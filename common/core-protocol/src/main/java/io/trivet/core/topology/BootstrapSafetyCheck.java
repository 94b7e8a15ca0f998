package io.trivet.core.topology;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Decides whether a controller may propose the first cluster map.
 *
 * <p>Every configured map voter must be up with its own database, and no discovered worker may belong to a cluster. A
 * majority is not enough: two voters that lost their disks could then start a second cluster beside the existing one
 * (rule bootstrap-with-all-voters).
 */
public final class BootstrapSafetyCheck {
    private BootstrapSafetyCheck() {}

    /** @param cluster the id of the worker's cluster, once the worker has seen a chosen map */
    public record DiscoveredWorker(String name, UUID identity, Optional<UUID> cluster) {}

    public sealed interface Verdict {
        /** Propose the first map with these voters, which are in the configured order. */
        record Bootstrap(List<DiscoveredWorker> mapVoters) implements Verdict {}

        /** Check again later. The reason is written for operators. */
        record Wait(String reason) implements Verdict {}

        /** A cluster already exists. */
        record Join(UUID cluster) implements Verdict {}
    }

    /** @param discovered all workers that are up, by name */
    public static Verdict decide(List<String> mapVoters, Map<String, DiscoveredWorker> discovered) {
        Optional<DiscoveredWorker> joined = discovered.values().stream()
                .filter(worker -> worker.cluster().isPresent())
                .findFirst();
        if (joined.isPresent()) {
            return new Verdict.Join(joined.get().cluster().orElseThrow());
        }
        Optional<String> missing =
                mapVoters.stream().filter(name -> !discovered.containsKey(name)).findFirst();
        if (missing.isPresent()) {
            return new Verdict.Wait("Waiting for map voter " + missing.get()
                    + ". Start that worker. If this cluster is new, also check the names in MAP_VOTERS: "
                    + String.join(", ", mapVoters) + ".");
        }
        List<DiscoveredWorker> all = mapVoters.stream().map(discovered::get).toList();
        Set<UUID> identities = new HashSet<>();
        Optional<DiscoveredWorker> duplicate =
                all.stream().filter(voter -> !identities.add(voter.identity())).findFirst();
        return duplicate
                .<Verdict>map(voter -> new Verdict.Wait("Map voter " + voter.name()
                        + " uses the database of another map voter. Give each worker a database of its own."))
                .orElseGet(() -> new Verdict.Bootstrap(all));
    }
}
