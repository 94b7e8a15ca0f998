package io.trivet.server;

import io.trivet.core.upgrade.Release;
import io.trivet.telemetry.Metrics;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes this node for {@code trivet report}. It needs no other node, and contains no keys, values or secrets. */
record NodeReport(Vertx vertx, ServerSettings settings, Metrics metrics) {
    Future<JsonObject> collect() {
        JsonObject shown = new JsonObject();
        settings.shownSettings().forEach(shown::put);
        JsonObject report = new JsonObject()
                .put("name", settings.name())
                .put("version", Release.OWN.name())
                .put("java", Runtime.version().toString())
                .put("settings", shown)
                .put("metrics", metrics.scrape());
        return vertx.executeBlocking(() -> report.put("threads", threads()));
    }

    private static String threads() {
        return Stream.of(ManagementFactory.getThreadMXBean().dumpAllThreads(false, false))
                .map(NodeReport::describe)
                .collect(Collectors.joining("\n"));
    }

    /** The text of a {@link ThreadInfo} starts with the thread's name, state and lock, but has only eight frames. */
    private static String describe(ThreadInfo thread) {
        return Stream.of(thread.getStackTrace())
                .map(frame -> "\tat " + frame + "\n")
                .collect(Collectors.joining(
                        "", thread.toString().lines().findFirst().orElseThrow() + "\n", ""));
    }
}
