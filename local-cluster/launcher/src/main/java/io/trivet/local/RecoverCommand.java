package io.trivet.local;

import io.trivet.local.ClusterApiClient.Response;
import io.trivet.local.tools.Terminal;
import io.trivet.local.tools.UserError;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** The {@code recover} command, which makes partitions available again after a permanent loss of quorum. */
final class RecoverCommand {
    private static final Duration STALL_TIMEOUT = Duration.ofSeconds(60);

    private final CommandContext context;
    private final Terminal terminal;
    private final ClusterApiClient api;

    RecoverCommand(CommandContext context) {
        this.context = context;
        this.terminal = context.terminal();
        this.api = context.apiClient();
    }

    void recover() {
        List<String> lost = context.options().lost();
        lost.forEach(this::checkNotRunning);
        ClusterOverview overview = api.fetchOverview();
        overview.outageReason().ifPresent(terminal::println);
        JsonObject request = new JsonObject().put("lost", new JsonArray(lost));
        if (!context.options().confirmed()) {
            terminal.println(describeRisk(request));
            throw new UserError("Nothing was changed. If the loss is permanent, confirm with "
                    + context.hint("recover --lost " + String.join(",", lost) + " --yes") + ".");
        }
        request.put("confirm", overview.clusterId());
        AtomicLong mapVersion = new AtomicLong();
        // The lock keeps other commands from starting the lost workers before the spec marks them as removed.
        context.directory().withLock(() -> mapVersion.set(removeLostWorkers(lost, request)));
        String names = String.join(", ", lost);
        terminal.println("Removed " + names + " from the cluster.");
        awaitAvailable(mapVersion.get());
        terminal.println("All partitions are available. " + names + " cannot rejoin with the old data."
                + " Use 'remove' to delete that data, or 'replace' to rejoin with an empty database.");
    }

    /** The server rejects an unconfirmed request with a description of the possible data loss. */
    private String describeRisk(JsonObject request) {
        Response response = api.sendCommand("POST", "/v1/recover", Optional.of(request));
        if (!response.isProblem("not-confirmed")) {
            throw new UserError(response.detail());
        }
        // Drop the instructions for confirming over HTTP.
        return response.detail().replaceFirst(" Nothing was changed\\..*", "");
    }

    /** Returns the version of the cluster map without the lost workers. */
    private long removeLostWorkers(List<String> lost, JsonObject request) {
        Response response =
                api.sendCommand("POST", "/v1/recover", Optional.of(request)).requireAccepted();
        ClusterDirectory directory = context.directory();
        directory.writeSpec(directory.readSpec().markRemoved(lost));
        return response.mapVersion();
    }

    private void checkNotRunning(String name) {
        if (context.cluster().process(context.worker(name).name()).isRunning()) {
            throw new UserError(name + " is still running, so it is not lost. Nothing was changed. Use 'remove " + name
                    + "' to take it out without data loss, or 'kill " + name + "' before you recover.");
        }
    }

    private void awaitAvailable(long mapVersion) {
        new ProgressDisplay(context, api, STALL_TIMEOUT)
                .await(
                        "Recovering:",
                        overview -> overview.remainingAsOf(mapVersion, overview.unavailable()),
                        "Some partitions are still unavailable. They recover once all surviving workers are up; "
                                + context.hint("status") + " shows which are missing.");
    }
}
