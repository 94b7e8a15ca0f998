package io.trivet.system.rest;

import io.trivet.system.support.ProgressLog;
import io.trivet.system.support.RepeatedCalls;
import java.time.Duration;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Sends the costliest loads during the faults of the soak. Every round gets the same loads, because the check for leaks
 * compares the rounds.
 */
public final class SoakBursts implements AutoCloseable {
    public static final String PREFIX = "burst/";

    /** These loads follow the largest values. */
    private static final List<ExtremeLoad> ROTATING = List.of(
            GroupLoads.PUTS,
            RudeLoads.BATCHES,
            ContentionLoads.TRANSACTIONS,
            GroupLoads.DELETES,
            RudeLoads.UPLOADS,
            GroupLoads.TRANSACTIONS,
            ContentionLoads.PREFIX_DELETES,
            RudeLoads.SNAPSHOTS);

    /** The other clients of the soak need this time to make the progress that their checks demand. */
    private static final Duration PAUSE = Duration.ofSeconds(25);

    /** Outlasts several faults in a row. */
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final Queue<ExtremeLoad> remaining = new ConcurrentLinkedQueue<>();
    private final Map<String, Integer> counts = new ConcurrentSkipListMap<>();
    private final LoadedCluster cluster;
    private final ProgressLog progress;
    private RepeatedCalls calls;

    public SoakBursts(LoadedCluster cluster, ProgressLog progress) {
        this.cluster = cluster;
        this.progress = progress;
    }

    /** The order rotates, because the faults of a round may end before its last burst. */
    public void startRound(int round) {
        List<ExtremeLoad> loads = new ArrayList<>(ROTATING);
        Collections.rotate(loads, round);
        remaining.clear();
        remaining.add(VolumeLoads.LARGEST_VALUES);
        remaining.addAll(loads);
        calls = new RepeatedCalls("bursts", PAUSE, this::sendNext);
    }

    /** Sends the remaining bursts, and passes on the failure of an earlier one. Call this after the last fault. */
    public void finishRound() {
        calls.stop(PATIENCE);
        while (!remaining.isEmpty()) {
            sendNext();
        }
        // The largest values set the size of the tables, but a fault may have refused them, and a full disk truncates
        // the tables. Without this burst, the samples would differ by chance, which can look like a leak.
        send(VolumeLoads.LARGEST_VALUES);
    }

    private void sendNext() {
        Optional.ofNullable(remaining.poll()).ifPresent(this::send);
    }

    private void send(ExtremeLoad load) {
        progress.log("%tT burst %s", LocalTime.now(), load.name());
        try (LoadRun run = cluster.newRun(PREFIX + load.name(), PATIENCE)) {
            load.steps().accept(run);
            counts.merge(load.name(), 1, Integer::sum);
            progress.log("%tT finished: burst %s; %s", LocalTime.now(), load.name(), run.describeResponses());
            // Otherwise all later backups, refills and moves of this round would have to copy the keys.
            run.awaitSuccess("DELETE /v1/kv?timeout=30s&prefix=" + PREFIX);
            // A 400 is legal here, because a fault can make an idempotency key too old.
            run.assertNoStatus(401, 403, 500);
        } catch (AssertionError failure) {
            throw new AssertionError(load.name() + ": " + failure.getMessage(), failure);
        }
    }

    @Override
    public void close() {
        Optional.ofNullable(calls).ifPresent(RepeatedCalls::close);
    }

    @Override
    public String toString() {
        return "Bursts so far: " + counts + ".";
    }
}
