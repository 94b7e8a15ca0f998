package io.trivet.http.service;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.server.Percent;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.StrictDecoding;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Predicate;

/** The names that users know workers by; the protocol knows numbers. */
public final class ClusterLookup {
    private final ClusterInfo cluster;

    public ClusterLookup(ClusterInfo cluster) {
        this.cluster = cluster;
    }

    /** A name from a path. */
    public static String nameFromPath(String raw) {
        return Percent.percentDecode(raw).flatMap(StrictDecoding::decodeUtf8).orElseThrow(() -> noSuchWorker(raw));
    }

    public static ProblemException noSuchWorker(String name) {
        return new ProblemException(
                ProblemType.NO_SUCH_WORKER, "There is no worker '" + name + "': /v1/workers lists them.");
    }

    public String nameOf(int number) {
        return cluster.map()
                .flatMap(map -> map.worker(number))
                .map(WorkerInfo::name)
                .orElseGet(() -> Integer.toString(number));
    }

    public List<String> nameOf(WorkerSet workers) {
        return workers.stream().mapToObj(this::nameOf).toList();
    }

    /** Of a worker of the map by its name or, where none has that name, by its number. Of two it is the newer one. */
    public OptionalInt number(String text) {
        OptionalInt named = find(worker -> worker.name().equals(text));
        return named.isPresent()
                ? named
                : find(worker -> Integer.toString(worker.number()).equals(text));
    }

    /** The same of one that there has to be. */
    public int requireWorker(String text) {
        return number(text).orElseThrow(() -> noSuchWorker(text));
    }

    private OptionalInt find(Predicate<WorkerInfo> wanted) {
        List<WorkerInfo> workers = cluster.map().map(ClusterMap::workers).orElse(List.of());
        return workers.stream().filter(wanted).mapToInt(WorkerInfo::number).max();
    }

    public static ClusterMap requireMap(ClusterInfo cluster) {
        return cluster.map().orElseThrow(ClusterLookup::noClusterMap);
    }

    /** Said at once: a node that has just started would let its clients wait for what another could do. */
    public static ProblemException noClusterMap() {
        return new ProblemException(
                ProblemType.UNAVAILABLE,
                "This node has just started and has not found the cluster yet, so nothing was done. Ask again in a"
                        + " moment, or ask another node.");
    }
}
