package io.trivet.cli;

import io.trivet.api.NotDoneException;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import picocli.CommandLine.Command;

/** The command {@code trivet upgrade}. It installs nothing; it shows and ends an upgrade. */
@Command(
        description = {
            "Shows the release of each node, and the next step of an upgrade.",
            "Install a new release on one node at a time, and then finalize it."
        },
        subcommands = UpgradeCommand.Finalize.class,
        commandListHeading = "%nCommands:%n",
        footer = {"  trivet upgrade", "  trivet upgrade finalize"})
final class UpgradeCommand extends ClientCommand {
    @Override
    int run() {
        JsonObject cluster = client.admin().cluster().await();
        if (shared.json()) {
            streams.printJson(cluster);
            return 0;
        }
        AlignedTable table = new AlignedTable().row("NAME", "STATUS", "RELEASE", "CLUSTER VERSIONS");
        StatusCommands.objects(cluster, "nodes")
                .forEach(node -> table.row(
                        node.getString("name"), node.getString("status"), node.getString("version"), range(node)));
        table.print(streams);
        streams.printFields();
        streams.printFields("The cluster has version " + cluster.getValue("cluster_version") + ".");
        streams.printFields(nextStep(cluster));
        return 0;
    }

    private static String range(JsonObject node) {
        Integer lowest = node.getInteger("lowest_cluster_version");
        Integer highest = node.getInteger("highest_cluster_version");
        return lowest == null ? null : lowest.equals(highest) ? lowest.toString() : lowest + " to " + highest;
    }

    private static String nextStep(JsonObject cluster) {
        JsonObject upgrade = cluster.getJsonObject("upgrade");
        return upgrade == null
                ? "There is nothing to finalize."
                : upgrade.getString("obstacle", "You can still go back, or run 'trivet upgrade finalize'.");
    }

    @Command(
            name = "finalize",
            description = {
                "Ends an upgrade, so that the nodes use the new release's formats.",
                "You cannot go back to the previous release afterwards."
            },
            footer = "  trivet upgrade finalize")
    static final class Finalize extends ClientCommand {
        private static final int MAX_POLLS = 50;
        private static final long POLL_MILLIS = 100;

        @Override
        int run() {
            JsonObject accepted = client.admin().finalizeUpgrade().await();
            return done(
                    accepted,
                    clusterVersionIn(accepted.getLong("map_version"))
                            .map(version -> "Done. The cluster has version " + version + ".")
                            .orElse("Done. 'trivet upgrade' shows the cluster version."));
        }

        /** A failure here must not be reported as "not done", because the command is already stored. */
        private Optional<Integer> clusterVersionIn(long mapVersion) {
            try {
                for (int poll = 0; poll < MAX_POLLS; poll++) {
                    JsonObject cluster = client.admin().cluster().await();
                    if (cluster.getLong("map_version") >= mapVersion) {
                        return Optional.of(cluster.getInteger("cluster_version"));
                    }
                    vertx.timer(POLL_MILLIS).await();
                }
                return Optional.empty();
            } catch (NotDoneException unknown) {
                return Optional.empty();
            }
        }
    }
}
