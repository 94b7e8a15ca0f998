package io.trivet.cli.admin;

import io.trivet.api.ClusterStatus;
import io.trivet.api.NotDoneException;
import io.trivet.cli.connection.ClientCommand;
import io.trivet.cli.terminal.AlignedTable;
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
public final class UpgradeCommand extends ClientCommand {
    @Override
    protected int run() {
        if (shared.json()) {
            streams.printJson(client.admin().cluster().await());
            return 0;
        }
        ClusterStatus cluster = client.admin().status().await();
        AlignedTable table = new AlignedTable().row("NAME", "STATUS", "RELEASE", "CLUSTER VERSIONS");
        cluster.nodes()
                .forEach(node ->
                        table.row(node.name(), node.status(), node.versions().release(), range(node.versions())));
        table.print(streams);
        streams.printFields();
        streams.printFields("The cluster has version " + cluster.upgrade().clusterVersion() + ".");
        streams.printFields(nextStep(cluster.upgrade()));
        return 0;
    }

    private static String range(ClusterStatus.Versions versions) {
        String highest = versions.highest() == versions.lowest() ? "" : " to " + versions.highest();
        return versions.lowest() == 0 ? null : versions.lowest() + highest;
    }

    private static String nextStep(ClusterStatus.Upgrade upgrade) {
        return upgrade.pending()
                ? upgrade.obstacle().orElse("You can still go back, or run 'trivet upgrade finalize'.")
                : "There is nothing to finalize.";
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
        protected int run() {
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
                    ClusterStatus cluster = client.admin().status().await();
                    if (cluster.mapVersion() >= mapVersion) {
                        return Optional.of(cluster.upgrade().clusterVersion());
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
