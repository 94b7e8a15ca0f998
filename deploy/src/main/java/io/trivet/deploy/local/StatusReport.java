package io.trivet.deploy.local;

import io.trivet.deploy.tools.Terminal;
import java.util.List;
import java.util.Locale;

/** A line for each part, and what the cluster says of itself. */
final class StatusReport {
    private StatusReport() {}

    static int say(CommandContext work) {
        Terminal terminal = work.terminal();
        ClusterSpec plan = work.home().readSpec();
        LocalCluster cluster = work.cluster(plan.withoutRemoved());
        List<ManagedProcess> parts = cluster.processes();
        // Each may take its time.
        List<ManagedProcess.Status> conditions =
                parts.parallelStream().map(ManagedProcess::status).toList();
        terminal.say("The cluster in %s:", work.home().path());
        for (int i = 0; i < parts.size(); i++) {
            terminal.say("%s", line(parts.get(i), conditions.get(i)));
        }
        terminal.add(Help.leftOut(plan, work.again()));
        new ClusterApiClient(cluster).look().ifPresent(overview -> say(terminal, overview));
        return conditions.stream().allMatch(ManagedProcess.Status::isReady) ? 0 : 1;
    }

    /** What the cluster itself says. */
    private static void say(Terminal terminal, ClusterOverview overview) {
        int left = overview.remaining();
        if (left > 0) {
            terminal.say(
                    "%nIn place: %s partitions; %d on their way%s",
                    Bar.of(overview.partitions() - left, overview.partitions()),
                    overview.moving(),
                    overview.describeRate());
        }
        if (overview.underReplicated() > 0) {
            terminal.say(
                    "%n%s fewer copies on live workers than there should be.",
                    partitions(overview.underReplicated(), "has", "have"));
        }
        if (overview.unavailable() > 0) {
            terminal.say("%n%s not served.", partitions(overview.unavailable(), "is", "are"));
        }
        overview.outageReason().ifPresent(why -> terminal.say("%s", why));
    }

    private static String partitions(int count, String one, String many) {
        return count == 1 ? "1 partition " + one : count + " partitions " + many;
    }

    private static String line(ManagedProcess part, ManagedProcess.Status condition) {
        String process =
                part.osProcess().map(running -> "process " + running.pid()).orElse("");
        return "  %-4s %-9s %-22s %-14s %s"
                .formatted(
                        part.name(),
                        condition.kind().name().toLowerCase(Locale.ROOT).replace('_', ' '),
                        part.address(),
                        process,
                        condition.detail())
                .stripTrailing();
    }
}
