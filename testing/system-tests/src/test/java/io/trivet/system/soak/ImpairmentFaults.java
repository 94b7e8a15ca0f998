package io.trivet.system.soak;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.TrivetException;
import io.trivet.system.chaos.ChaosFault;
import io.trivet.system.chaos.ChaosFault.Kind;
import io.trivet.system.cluster.ClusterInspector;
import io.trivet.system.cluster.LocalCliDriver;
import io.trivet.system.cluster.LocalTestCluster;
import io.trivet.system.cluster.LoopbackCut;
import io.trivet.system.sites.SiteUnderTest;
import io.trivet.system.support.RepeatedCalls;
import io.trivet.system.support.TimedWait;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Faults that last until the cluster has reacted to them. Each fails if that reaction does not come. */
public final class ImpairmentFaults {
    private static final long QUOTA_GIB = 24;
    private static final long RESERVE_GIB = 2;
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Duration AFTER_REACTION = Duration.ofSeconds(15);

    /** Outlasts the eviction by Hazelcast, every idempotency key, and the age of a history. */
    private static final Duration LONG_CUT = Duration.ofSeconds(75);

    private static final Duration OUTAGE = Duration.ofSeconds(45);
    private static final Duration STARVED_STOP = Duration.ofMillis(250);
    private static final Duration STARVED_RUN = Duration.ofMillis(30);

    private final SiteUnderTest site;
    private final LocalTestCluster cluster;
    private final ClusterInspector inspector;

    ImpairmentFaults(SiteUnderTest site, ClusterInspector inspector) {
        this.site = site;
        this.cluster = site.cluster();
        this.inspector = inspector;
    }

    /** Call this before the cluster starts. */
    public static void setQuota(LocalTestCluster cluster) {
        LocalCliDriver.addSettings(cluster.data(), JsonObject.of("POSTGRES_DISK_SIZE", QUOTA_GIB + "GiB"));
    }

    ChaosFault longCut(String node) {
        return new ChaosFault(
                Kind.LONG_CUT,
                node,
                node + " cut off for long",
                () -> LoopbackCut.during(cluster.node(node), () -> {
                    TimedWait.sleep(LONG_CUT);
                    awaitWrite("done");
                }));
    }

    ChaosFault allLinksCut() {
        return new ChaosFault(Kind.ALL_LINKS_CUT, ChaosFault.ALL, "all nodes cut off", () -> {
            LoopbackCut.during(cluster.nodes(), () -> TimedWait.sleep(OUTAGE));
            awaitWrite("done");
        });
    }

    ChaosFault starved(String node) {
        return new ChaosFault(Kind.NODE_STARVED, node, node + " runs only for moments", () -> {
            RepeatedCalls stops = new RepeatedCalls("starvation", STARVED_RUN, () -> {
                cluster.pause(List.of(node));
                TimedWait.sleep(STARVED_STOP);
                cluster.unpause(List.of(node));
            });
            try {
                awaitReport(node, "much slower");
                TimedWait.sleep(AFTER_REACTION);
            } finally {
                stops.stop(TIMEOUT);
            }
        });
    }

    ChaosFault quotaExhausted(String worker) {
        return new ChaosFault(
                Kind.QUOTA_EXHAUSTED,
                worker,
                "the quota of " + worker + " exhausted",
                () -> fill(List.of(worker), QUOTA_GIB, () -> awaitReport(worker, "exhausted")));
    }

    /** @param workers enough workers to leave no quorum with room */
    ChaosFault quotasFull(List<String> workers) {
        return new ChaosFault(Kind.QUOTAS_FULL, ChaosFault.ALL, "the quotas of " + workers + " full", () -> {
            fill(workers, QUOTA_GIB - RESERVE_GIB, () -> awaitWrite("status 507"));
            awaitWrite("done");
        });
    }

    private void fill(List<String> workers, long gibibytes, Runnable awaitReaction) {
        try {
            workers.forEach(worker -> setFiller(worker, gibibytes));
            awaitReaction.run();
            TimedWait.sleep(AFTER_REACTION);
        } finally {
            workers.forEach(worker -> setFiller(worker, 0));
        }
    }

    /** A sparse file beside the WAL counts towards the quota, but takes no space and leaves the samples alone. */
    private void setFiller(String worker, long gibibytes) {
        Path filler = cluster.postgres(worker).home().resolve("data/pg_wal/filler");
        try (RandomAccessFile file = new RandomAccessFile(filler.toFile(), "rw")) {
            file.setLength(gibibytes << 30);
            if (gibibytes == 0) {
                Files.delete(filler);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void awaitWrite(String outcome) {
        TimedWait.until(
                "waiting for a write with the outcome " + outcome,
                TIMEOUT,
                () -> Optional.of(writeNewKey()).filter(found -> !found.equals(outcome)));
    }

    private String writeNewKey() {
        try {
            site.client().put(SiteRound.PREFIX + UUID.randomUUID(), "new").await();
            return "done";
        } catch (TrivetException failure) {
            return "status " + failure.status();
        }
    }

    private void awaitReport(String worker, String text) {
        cluster.retry(
                TIMEOUT,
                () -> assertTrue(
                        inspector.get("/v1/workers").getJsonArray("workers").stream()
                                .map(JsonObject.class::cast)
                                .anyMatch(found -> found.getString("name").equals(worker)
                                        && found.encode().contains(text)),
                        "The status does not report " + worker + " as " + text + "."));
    }
}
