package io.trivet.deploy.walk;

import io.trivet.postgres.PostgresAccess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** A place where a cluster runs, and what can be done to it there. A part is a node or a database. */
interface ClusterUnderTest extends AutoCloseable {
    /** What is said of where it is. */
    String location();

    /** All of it, from nothing or from what was there before; returns when it serves. */
    void start();

    /** The controllers first. */
    List<NodeUnderTest> nodes();

    List<NodeUnderTest> controllers();

    /** The workers whose databases can be asked. */
    List<String> workersWithData();

    PostgresAccess postgresOf(String worker);

    void pause(List<String> names);

    void unpause(List<String> names);

    /** SIGKILL. */
    void kill(List<String> names);

    /** What was killed. A node may still be starting when this returns. */
    void start(List<String> names);

    /** SIGKILL to everything at once, as when the machine loses its power. Returns how many it were. */
    int killEverything();

    /** Where there is a network that can be cut. */
    default Optional<Network> network() {
        return Optional.empty();
    }

    /** Where clocks can be set: from now on a node's is so many seconds ahead. */
    default Optional<BiConsumer<String, Integer>> clocks() {
        return Optional.empty();
    }

    /** Where disks can be filled and freed again; a database may end meanwhile, and is started again then. */
    default Optional<BiConsumer<String, Boolean>> disks() {
        return Optional.empty();
    }

    /** Logs, and what the nodes say of themselves, for whoever wants to know why it failed. */
    void saveDiagnostics(Path location) throws IOException;

    /** Ends and removes all of it. */
    @Override
    void close();

    static String databaseOf(String worker) {
        return "pg" + worker.substring(1);
    }

    /** The network between the parts of a cluster. */
    interface Network {
        /** Packets from some to others, of which a part is lost from now on. Each cut is mended by itself. */
        AutoCloseable dropPackets(double probability, List<String> from, List<String> to);

        default AutoCloseable cut(List<String> from, List<String> to) {
            return dropPackets(1, from, to);
        }
    }
}
