package io.trivet.cli.admin;

import io.trivet.api.ClusterStatus;
import io.trivet.api.NotDoneException;
import io.trivet.cli.connection.ClientCommand;
import io.trivet.cli.terminal.CliFailure;
import io.trivet.cli.terminal.MoveProgressBar;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Sends an admin command, and follows the partition moves that it causes. */
abstract class MovingCommand extends ClientCommand {
    private static final long POLL_MILLIS = 500;

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            description = "How long to wait until all partitions have moved. 0 returns at once. Default: 1h.")
    private Duration wait = Duration.ofHours(1);

    abstract Future<JsonObject> send();

    /** Returns how many partitions are not yet where this command wants them. */
    int remaining(ClusterStatus cluster) {
        ClusterStatus.Partitions partitions = cluster.partitions();
        return Math.max(partitions.moving() + partitions.waiting(), partitions.unavailable());
    }

    @Override
    protected final int run() {
        JsonObject accepted = send().await();
        streams.tellPerson("The command is accepted. The cluster carries it out even if you stop waiting.");
        if (wait.isZero()) {
            return done(accepted, "Follow the progress with 'trivet status'.");
        }
        JsonObject cluster = awaitMoves(accepted.getLong("map_version"));
        return done(accepted.put("progress", cluster.getJsonObject("progress")), "Done.");
    }

    private JsonObject awaitMoves(long mapVersion) {
        long deadline = System.nanoTime() + wait.toNanos();
        try (MoveProgressBar bar = new MoveProgressBar("Moved", streams.errorWriter(), streams.errorIsTerminal())) {
            do {
                Optional<JsonObject> json = fetchCluster(bar);
                ClusterStatus cluster =
                        json.map(JsonObject::getMap).map(ClusterStatus::of).orElse(null);
                if (cluster != null && cluster.mapVersion() >= mapVersion) {
                    int remaining = remaining(cluster);
                    if (remaining == 0) {
                        bar.finish();
                        return json.get();
                    }
                    bar.update(remaining, cluster.partitions().secondsLeft().orElse(null));
                }
                vertx.timer(POLL_MILLIS).await();
            } while (deadline - System.nanoTime() > 0);
        }
        throw new CliFailure(
                CliFailure.NOT_READY,
                "The command is accepted, but did not finish within --wait. Follow it with 'trivet status'.");
    }

    /** A failure here must not be reported as "not done", because the command is already stored. */
    private Optional<JsonObject> fetchCluster(MoveProgressBar bar) {
        try {
            return Optional.of(client.admin().cluster().await());
        } catch (NotDoneException failure) {
            if (failure.status() == 401 || failure.status() == 403) {
                throw new CliFailure(
                        CliFailure.NOT_READY,
                        "The command is accepted, but its progress is unknown. " + failure.getMessage());
            }
            bar.show("The cluster does not report its progress. Retrying.");
            return Optional.empty();
        }
    }
}
