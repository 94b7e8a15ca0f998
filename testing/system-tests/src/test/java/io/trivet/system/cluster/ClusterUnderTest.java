package io.trivet.system.cluster;

import io.trivet.postgres.PostgresAccess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** A real cluster and the faults that it supports. Names refer to nodes (c1, w1) or databases (pg1). */
public interface ClusterUnderTest extends AutoCloseable {
    /** Describes where the cluster runs, for the log. */
    String location();

    /** Creates or restarts the whole cluster and waits until it is ready. */
    void start();

    /** Lists the controllers first. */
    List<NodeUnderTest> nodes();

    List<NodeUnderTest> controllers();

    List<String> workersWithData();

    PostgresAccess postgresOf(String worker);

    void pause(List<String> names);

    void unpause(List<String> names);

    /** Sends SIGKILL. */
    void kill(List<String> names);

    /** Restarts killed processes. A node may still be starting when this returns. */
    void start(List<String> names);

    /** Kills everything at once, like a power failure. Returns the number of processes or containers killed. */
    int killEverything();

    /** Empty if network faults are not supported. */
    default Optional<Network> network() {
        return Optional.empty();
    }

    /** If supported, returns a function that sets a node's clock offset in seconds. */
    default Optional<BiConsumer<String, Integer>> clocks() {
        return Optional.empty();
    }

    /** If supported, returns a function that fills or frees a database's disk. Freeing restarts a crashed database. */
    default Optional<BiConsumer<String, Boolean>> disks() {
        return Optional.empty();
    }

    /** Saves the logs and the status of all nodes. */
    void saveDiagnostics(Path location) throws IOException;

    /** Stops the cluster and deletes its data. */
    @Override
    void close();

    static String databaseOf(String worker) {
        return "pg" + worker.substring(1);
    }

    /** The network between nodes and databases. */
    interface Network {
        /** Drops packets with the given probability until the result is closed. */
        AutoCloseable dropPackets(double probability, List<String> from, List<String> to);

        default AutoCloseable cut(List<String> from, List<String> to) {
            return dropPackets(1, from, to);
        }
    }
}
