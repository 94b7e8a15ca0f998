package io.trivet.core.topology;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Whether a first map may be proposed. A second cluster must never be founded beside one that lives: so every elector
 * that the settings name has to answer, each with a database of its own that has never seen a map, and no worker that
 * is heard at all may belong to a cluster.
 */
public final class BootstrapCheck {
    private BootstrapCheck() {}

    /** @param cluster the cluster that this worker belongs to, once it has seen a chosen map */
    public record DiscoveredWorker(String name, UUID identity, Optional<UUID> cluster) {}

    /** What to do. */
    public sealed interface Verdict {
        /** Propose a first map with these electors, in the order of the settings. */
        record Bootstrap(List<DiscoveredWorker> mapVoters) implements Verdict {}

        /** Not yet: the sentence says what for. */
        record Wait(String reason) implements Verdict {}

        /** There is a cluster already. */
        record Join(UUID cluster) implements Verdict {}
    }

    /** @param discovered every worker that answers, by name */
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
            return new Verdict.Wait("Waiting for elector " + missing.get() + ": a cluster is founded only when each of "
                    + String.join(", ", mapVoters) + " answers. Start it, or take it out of MAP_VOTERS.");
        }
        List<DiscoveredWorker> all = mapVoters.stream().map(discovered::get).toList();
        Set<UUID> identities = new HashSet<>();
        Optional<DiscoveredWorker> duplicate =
                all.stream().filter(voter -> !identities.add(voter.identity())).findFirst();
        return duplicate
                .<Verdict>map(voter -> new Verdict.Wait("Elector " + voter.name()
                        + " uses the database of another elector. Give each worker a database of its own."))
                .orElseGet(() -> new Verdict.Bootstrap(all));
    }
}
