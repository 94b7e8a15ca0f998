package io.trivet.deploy.local;

import io.trivet.deploy.tools.UserError;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** What is left to do when a quorum is gone for good. */
final class RecoverCommand {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final CommandContext work;
    private final ClusterApiClient calls;

    RecoverCommand(CommandContext work) {
        this.work = work;
        this.calls = work.calls();
    }

    /** The exit code: 1 when nothing was done because it was not confirmed. */
    int recover() {
        List<String> lost = work.options().lost();
        lost.forEach(this::mustNotRun);
        ClusterOverview overview = calls.mustLook();
        overview.outageReason().ifPresent(why -> work.terminal().say("%s", why));
        JsonObject content = new JsonObject().put("lost", new JsonArray(lost));
        String names = String.join(",", lost);
        if (!work.options().confirmed()) {
            work.terminal().say("%s", cost(content));
            work.terminal()
                    .refuse("Nothing was done. If they are lost for good: " + work.again() + " recover --lost " + names
                            + " --yes");
            return 1;
        }
        content.put("confirm", overview.clusterId());
        AtomicLong version = new AtomicLong();
        work.home().withLock(() -> version.set(giveUp(lost, content)));
        work.terminal().say("%s are given up; the survivors go on.", names);
        await(version.get());
        work.terminal()
                .say(
                        "Every partition is served. %s will not be started with the old data: 'remove' deletes it,"
                                + " 'replace' begins anew with an empty disk.",
                        names);
        return 0;
    }

    /** In the server's own words, which it has for whoever does not confirm. */
    private String cost(JsonObject content) {
        Answer answer = calls.order("POST", "/v1/recover", Optional.of(content));
        if (!answer.isProblem("not-confirmed")) {
            throw answer.refusal();
        }
        // What comes after it is for those who send it by themselves.
        return answer.refusal().getMessage().replaceFirst(" Nothing was changed\\..*", "");
    }

    /** The version of the map without them. Nobody may start them with their old data before they are written down. */
    private long giveUp(List<String> lost, JsonObject content) {
        Answer answer = calls.order("POST", "/v1/recover", Optional.of(content)).mustBeAccepted();
        ClusterDirectory home = work.home();
        home.keep(home.readSpec().markRemoved(lost));
        return answer.mapVersion();
    }

    private void mustNotRun(String name) {
        if (work.cluster().process(work.worker(name).name()).isRunning()) {
            throw new UserError(name + " runs, so it is not lost. To give it up all the same, 'kill " + name
                    + "' first;" + " to let it go with nothing lost, 'remove " + name + "'.");
        }
    }

    private void await(long version) {
        new ProgressDisplay(work, calls, PATIENCE)
                .until(
                        "Served again:",
                        overview -> overview.remainingAsOf(version, overview.unavailable()),
                        "Some partitions are not served yet: '" + work.again()
                                + " status' says for whom they wait. They go on when all are up that are not lost.");
    }
}
