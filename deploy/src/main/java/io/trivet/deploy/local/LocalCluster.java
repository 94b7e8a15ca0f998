package io.trivet.deploy.local;

import io.trivet.deploy.tools.UserError;
import io.trivet.postgres.LocalProcess;
import io.trivet.postgres.PostgresAccess;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The parts of a cluster, by name. */
final class LocalCluster {
    private final ClusterSpec plan;
    private final FaultServerProcess switchboard;
    private final String command;
    private final List<ManagedProcess> nodes = new ArrayList<>();
    private final Map<String, PostgresProcess> postgres = new HashMap<>();

    LocalCluster(ClusterDirectory home, ClusterSpec plan, NodeCommandLine command) {
        this.plan = plan;
        this.switchboard = new FaultServerProcess(home, plan);
        this.command = System.getProperty("trivet.command", "deploy/local") + home.option();
        for (NodeSpec member : plan.nodes()) {
            if (member.isWorker()) {
                postgres.put(member.name(), PostgresProcess.of(home, member));
            }
            nodes.add(new NodeProcess(member, home.of(member.name()), () -> settings(member), command));
        }
    }

    private JsonObject settings(NodeSpec member) {
        JsonObject settings = plan.settings(member);
        if (!member.isWorker()) {
            settings.mergeIn(switchboard.settings()).put("CONSOLE_COMMAND", command);
        }
        postgresOf(member.name()).map(PostgresProcess::access).ifPresent(access -> put(settings, access));
        return settings;
    }

    private static void put(JsonObject settings, PostgresAccess access) {
        settings.put("POSTGRES_HOST", access.host())
                .put("POSTGRES_PORT", access.port())
                .put("POSTGRES_DATABASE", access.database())
                .put("POSTGRES_USER", access.user())
                .put("POSTGRES_PASSWORD", access.password());
    }

    /** Controllers and workers. */
    List<ManagedProcess> nodes() {
        return List.copyOf(nodes);
    }

    Optional<PostgresProcess> postgresOf(String worker) {
        return Optional.ofNullable(postgres.get(worker));
    }

    /** Each worker's PostgreSQL right after it. */
    List<ManagedProcess> processes() {
        List<ManagedProcess> parts = new ArrayList<>();
        for (ManagedProcess node : nodes) {
            parts.add(node);
            postgresOf(node.name()).ifPresent(parts::add);
        }
        return parts;
    }

    ManagedProcess process(String name) {
        return processes().stream()
                .filter(part -> part.name().equals(name))
                .findFirst()
                .orElseThrow(() -> UserError.usage("There is no '" + name + "' in this cluster, but "
                        + String.join(
                                ", ",
                                processes().stream().map(ManagedProcess::name).toList()) + "."));
    }

    boolean isAnyRunning() {
        return processes().stream().anyMatch(ManagedProcess::isRunning);
    }

    // ---------------------------------------------------------------- start and stop

    /** Begins a part and what it needs, unless they run. */
    void start(ManagedProcess part, Progress progress) {
        postgresOf(part.name()).ifPresent(needed -> start(needed, progress));
        if (!part.isRunning()) {
            progress.start(part);
        }
    }

    /** All at the same time; after a failure or an interruption as many as were begun by then. */
    void startAll(Progress progress) {
        // Its key is told to the controllers when they are started.
        switchboard.prepare();
        Together.all(Stream.concat(
                Stream.of(switchboard::start), nodes.stream().map(node -> () -> start(node, progress))));
    }

    /** The console's buttons do nothing from then on. */
    void stopSwitchboard() {
        switchboard.stop();
    }

    /** The nodes first: a worker whose database goes away has much to say about it. */
    void stopAll() {
        switchboard.stop();
        // Those that are frozen would keep the others waiting for an answer.
        processes().forEach(part -> part.osProcess().ifPresent(LocalProcess::unpause));
        try {
            Together.all(nodes.stream().map(node -> node::stop));
        } finally {
            Together.all(postgres.values().stream().map(server -> server::stop));
        }
    }

    /** One worker and its PostgreSQL, which then are no more needed. */
    void end(String worker) {
        Optional<PostgresProcess> server = postgresOf(worker);
        // A worker whose database is frozen would wait for it.
        server.flatMap(ManagedProcess::osProcess).ifPresent(LocalProcess::unpause);
        process(worker).stop();
        server.ifPresent(ManagedProcess::stop);
    }

    /** Who starts each part and tells of it, and may put an end to it by an exception. */
    interface Progress {
        void start(ManagedProcess part);
    }
}
