package io.trivet.deploy.local;

import io.trivet.deploy.tools.Cancellation;
import io.trivet.deploy.tools.Terminal;
import io.trivet.deploy.tools.UserError;
import java.time.Duration;
import java.util.List;

/** What a command has at hand while it is carried out. */
record CommandContext(
        LocalOptions options, String program, Terminal terminal, Cancellation interruption, NodeCommandLine nodes) {
    static final Duration START_LIMIT = Duration.ofSeconds(120);

    ClusterDirectory home() {
        return options.home();
    }

    LocalCluster cluster() {
        return cluster(home().readSpec());
    }

    LocalCluster cluster(ClusterSpec plan) {
        return new LocalCluster(home(), plan, nodes);
    }

    ClusterApiClient calls() {
        return new ClusterApiClient(cluster());
    }

    ClusterStarter launch(LocalCluster cluster) {
        return new ClusterStarter(cluster, terminal, interruption, START_LIMIT);
    }

    /** What to type for another command about the same cluster. */
    String again() {
        return options.commandPrefix(program);
    }

    /** The workers that were named, each once. */
    List<NodeSpec> workers() {
        return options.names().stream().distinct().map(this::worker).toList();
    }

    NodeSpec worker(String name) {
        List<NodeSpec> known =
                home().readSpec().nodes().stream().filter(NodeSpec::isWorker).toList();
        return known.stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .orElseThrow(() -> UserError.usage(
                        "There is no worker '" + name + "' in this cluster, but " + names(known, ", ") + "."));
    }

    static String names(List<NodeSpec> members, String between) {
        return String.join(between, members.stream().map(NodeSpec::name).toList());
    }
}
