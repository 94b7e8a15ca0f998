package io.trivet.local;

import io.trivet.api.ClusterStatus;
import io.trivet.cli.terminal.MoveProgressBar;
import io.trivet.local.cluster.ClusterSpec;
import io.trivet.local.cluster.LocalCluster;
import io.trivet.local.cluster.LocalSecurity;
import io.trivet.local.cluster.ManagedProcess;
import io.trivet.local.cluster.ManagedProcess.Status;
import io.trivet.local.cluster.NodeSpec;
import io.trivet.local.tools.Terminal;
import io.trivet.local.tools.UserError;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Prints the state of a local cluster, for {@code status} and after a start. */
final class StatusReport {
    private final CommandContext context;
    private final Terminal terminal;

    StatusReport(CommandContext context) {
        this.context = context;
        this.terminal = context.terminal();
    }

    /** Lists the nodes of a cluster that has just started, and suggests first steps. */
    void printWelcome(ClusterSpec spec, boolean background) {
        terminal.println("\n\nThe cluster is ready.");
        List<NodeSpec> nodes = spec.withoutRemoved().nodes();
        for (NodeSpec node : nodes) {
            String role = node.isWorker() ? "worker (PostgreSQL on port " + node.postgresPort() + ")" : "controller";
            terminal.println("  %-4s %s  %s".formatted(node.name(), node.describeUrls(), role));
        }
        printRemovedWorkers(spec);
        LocalSecurity security = context.cluster(spec).security();
        terminal.print(security.describe());
        NodeSpec first = nodes.get(0);
        NodeSpec last = nodes.getLast();
        String prefix = context.commandPrefix();
        terminal.println("""

                Open the console in your browser: %1$s

                Write through one node and read through another:
                  %3$s -X PUT -d ripe %1$s/v1/kv/plum
                  %3$s %2$s/v1/kv/plum
                """.formatted(first.url(), last.url(), security.curlCommand()));
        // With a single replica, the keys of a paused worker are unavailable.
        if (spec.replicas() > 1) {
            terminal.println("""
                    Pause a worker and read again:
                      %1$s pause %2$s
                      %4$s %3$s/v1/kv/plum
                      %1$s unpause %2$s
                    """.formatted(prefix, last.name(), first.url(), security.curlCommand()));
        }
        terminal.println("Use the client:    " + context.clientCommandLine("status"));
        terminal.println("List all commands: " + prefix + " help");
        terminal.println("Stop the cluster:  " + (background ? prefix + " down" : "press Ctrl-C"));
    }

    /** Returns the exit code, which is 0 only if every process is ready. */
    int printStatus() {
        ClusterSpec spec = context.directory().readSpec();
        LocalCluster cluster = context.cluster(spec.withoutRemoved());
        List<ManagedProcess> processes = cluster.processes();
        List<Status> statuses =
                processes.parallelStream().map(ManagedProcess::status).toList();
        terminal.println("Cluster in " + context.directory().path() + ":");
        for (int i = 0; i < processes.size(); i++) {
            terminal.println(statusLine(processes.get(i), statuses.get(i)));
        }
        for (NodeSpec node : spec.withoutRemoved().nodes()) {
            node.consulUrl().ifPresent(url -> terminal.println("Consul API of " + node.name() + ": " + url));
        }
        printRemovedWorkers(spec);
        cluster.nodes().stream()
                .flatMap(node -> node.probeOverview(Optional.empty()).stream())
                .findFirst()
                .ifPresent(status -> printPartitions(status.partitions()));
        return statuses.stream().allMatch(Status::isReady) ? 0 : UserError.EXIT_FAILED;
    }

    /** {@code deploy/demos/on-local.sh} parses the first three columns, and the cluster tests parse the pid. */
    private static String statusLine(ManagedProcess process, Status status) {
        String state = status.kind().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        String pid = process.osProcess().map(running -> "pid " + running.pid()).orElse("");
        return "  %-4s %-9s %-23s %-14s %s"
                .formatted(process.name(), state, process.address(), pid, status.detail())
                .stripTrailing();
    }

    private void printRemovedWorkers(ClusterSpec spec) {
        String names = NodeSpec.joinNames(spec.removedWorkers(), " ");
        if (!names.isEmpty()) {
            terminal.println("No longer in the cluster: " + names + ". Delete the leftover data with "
                    + context.hint("remove " + names) + ".");
        }
    }

    private void printPartitions(ClusterStatus.Partitions partitions) {
        int inPlace = partitions.count() - partitions.moving() - partitions.waiting();
        if (inPlace < partitions.count()) {
            String rate =
                    partitions.movesPerSecond() > 0 ? ", %.1f per second".formatted(partitions.movesPerSecond()) : "";
            int seconds = partitions.secondsLeft().orElse(0);
            String left = seconds < 100 ? seconds + " s" : (seconds + 30) / 60 + " min";
            terminal.println("\nRebalancing: " + MoveProgressBar.draw(inPlace, partitions.count()) + " " + inPlace
                    + " of " + partitions.count() + " partitions in place, " + partitions.moving() + " moving"
                    + rate + (seconds > 0 ? ", about " + left + " left" : ""));
        }
        printPartitionCount(partitions.underReplicated(), "under-replicated");
        printPartitionCount(partitions.unavailable(), "unavailable");
        partitions.outage().ifPresent(terminal::println);
    }

    private void printPartitionCount(int count, String state) {
        if (count > 0) {
            terminal.println("\n" + count + (count == 1 ? " partition is " : " partitions are ") + state + ".");
        }
    }
}
