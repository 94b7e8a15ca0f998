package io.trivet.local;

import io.trivet.local.cluster.ClusterDirectory;
import io.trivet.local.cluster.ClusterSpec;
import io.trivet.local.cluster.ClusterStarter;
import io.trivet.local.cluster.LocalCluster;
import io.trivet.local.cluster.LocalSites;
import io.trivet.local.cluster.NodeCommandLine;
import io.trivet.local.cluster.NodeProcess;
import io.trivet.local.cluster.NodeSpec;
import io.trivet.local.tools.Cancellation;
import io.trivet.local.tools.LocalPorts;
import io.trivet.local.tools.Terminal;
import io.trivet.local.tools.UserError;
import java.nio.file.Path;
import java.util.List;

/** Gives a running command access to the terminal and the cluster. */
record CommandContext(
        Path data, String program, Terminal terminal, Cancellation cancellation, NodeCommandLine nodeCommandLine) {
    ClusterDirectory directory() {
        return ClusterDirectory.at(data);
    }

    /** Reads the spec on every call, because another command may have added or removed workers. */
    LocalCluster cluster() {
        return cluster(directory().readSpec());
    }

    LocalCluster cluster(ClusterSpec spec) {
        return new LocalCluster(directory(), spec, nodeCommandLine);
    }

    LocalSites sites() {
        return new LocalSites(directory());
    }

    CommandContext atSite(String site) {
        return new CommandContext(sites().directory(site).path(), program, terminal, cancellation, nodeCommandLine);
    }

    List<CommandContext> allSites() {
        return sites().names().stream().map(this::atSite).toList();
    }

    boolean isClusterRunning() {
        return directory().findSpec().isPresent() && cluster().isAnyRunning();
    }

    boolean isAnySiteRunning() {
        return allSites().stream().anyMatch(CommandContext::isClusterRunning);
    }

    /** Whether a command applies to the directory's sites instead of its single cluster. */
    boolean addressesSites() {
        return !allSites().isEmpty() && (directory().findSpec().isEmpty() || isAnySiteRunning());
    }

    /** The script {@code deploy/local} reads this file, and runs later commands on the cluster from the same jars. */
    void recordClassPath() {
        ClusterDirectory.writeAtomically(
                directory().resolve(ClusterDirectory.CLASS_PATH_FILE), nodeCommandLine.classPath());
    }

    ClusterStarter starter(LocalCluster cluster) {
        return new ClusterStarter(cluster, terminal, cancellation);
    }

    /** Returns the start of a command line that addresses the same cluster. */
    String commandPrefix() {
        return program + (data.equals(ClusterDirectory.defaultPath()) ? "" : ClusterDirectory.dataOption(data));
    }

    /** Returns a complete command line for this cluster, which the user can copy. */
    String commandLine(String arguments) {
        return commandPrefix() + " " + arguments;
    }

    /** Returns the {@link #commandLine} in quotes, for use within a sentence. */
    String hint(String arguments) {
        return "'" + commandLine(arguments) + "'";
    }

    /** Returns a call of {@code trivet} that addresses this cluster. Without options, it could reach another one. */
    String clientCommandLine(String arguments) {
        LocalCluster cluster = cluster();
        NodeProcess node = cluster.nodes().stream()
                .filter(NodeProcess::canRespond)
                .findFirst()
                .orElse(cluster.nodes().get(0));
        return program.replaceFirst("(trivet )?local$", "trivet") + " " + arguments + " --url " + node.address()
                + cluster.security().clientOptions();
    }

    List<NodeSpec> workers(List<String> names) {
        return names.stream().distinct().map(this::worker).toList();
    }

    NodeSpec worker(String name) {
        List<NodeSpec> workers = directory().readSpec().workerNodes();
        return workers.stream()
                .filter(worker -> worker.name().equals(name))
                .findFirst()
                .orElseThrow(() -> UserError.usage(
                        "Unknown worker '" + name + "'. This cluster has " + NodeSpec.joinNames(workers, ", ") + "."));
    }

    void checkPortsFree(List<NodeSpec> nodes, String advice) {
        for (NodeSpec node : nodes) {
            node.ports().forEach(port -> LocalPorts.checkFree(port, node.name(), advice, cancellation));
        }
    }
}
