package io.trivet.system.soak;

import io.trivet.system.chaos.ChaosFault;
import io.trivet.system.chaos.ChaosFault.Kind;
import io.trivet.system.chaos.ChaosFaultGenerator;
import io.trivet.system.chaos.CheckedLoad;
import io.trivet.system.chaos.LoadPace;
import io.trivet.system.cluster.ClientEventLoop;
import io.trivet.system.consul.SessionLoad;
import io.trivet.system.sites.SiteUnderTest;
import io.trivet.system.sites.SiteWriter;
import io.trivet.system.support.ProgressLog;
import io.trivet.system.support.TimedWait;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The clients of one site during one round of the soak. Each round has new clients, so their records stay small. */
public final class SiteRound implements AutoCloseable {
    /** Faults never kill this node, because a restart would hide a leak. */
    public static final String SURVIVOR = "w1";

    public static final String PREFIX = "chaos/";

    private static final int MAX_DELAY_MILLIS = 15_000;
    private static final Duration REPAIR_TIMEOUT = Duration.ofMinutes(8);

    /** The Java client may keep the time of a wrong clock for ten more seconds. */
    private static final Duration CLOCK_LEAD = Duration.ofSeconds(ChaosFaultGenerator.MAX_JUMP_SECONDS + 10);

    private final SiteUnderTest site;
    private final SplittableRandom random;
    private final ProgressLog progress;
    private final CheckedLoad load;
    private final ChaosFaultGenerator faults;
    private final LockedCounter locks;
    private final ClientEventLoop sessionLoop = new ClientEventLoop();
    private final SessionLoad sessions;
    private final ShortWatches watches;
    private final SiteWriter writer;
    private final List<TimedCalls> timedCalls;
    private volatile Instant latestClockTime = Instant.now();

    /** Starts the clients. */
    public SiteRound(SiteUnderTest site, int round, Path logs, ProgressLog progress, SplittableRandom random)
            throws IOException {
        this.site = site;
        this.random = random;
        this.progress = progress;
        CheckedLoad.Options options = new CheckedLoad.Options(
                PREFIX + round + "/", LoadPace.GENTLE, site.access(), site::security, logs.resolve(site.name()));
        load = new CheckedLoad(site.cluster(), options, progress, random.split());
        faults = load.faults(Optional.of(site.cluster()), random.split());
        load.start();
        locks = new LockedCounter(site.client());
        sessions = new SessionLoad(
                sessionLoop, site.access(), site.cluster().nodes(), PREFIX + "consul/", Duration.ofSeconds(2));
        watches = new ShortWatches(site.client());
        writer = new SiteWriter(site, Duration.ofMillis(400));
        timedCalls = List.of(
                TimedCalls.ofTransactions(site.client()),
                TimedCalls.ofLists(site.client()),
                TimedCalls.ofSnapshots(site.client()));
    }

    /** Causes one fault, or two on different nodes, and repairs them. Returns whether two have overlapped. */
    boolean causeFaults(Kind kind, Optional<Kind> secondKind) {
        ChaosFault first = draw(kind, "");
        Optional<ChaosFault> second = secondKind.map(other -> draw(other, first.target()));
        CompletableFuture<Void> repaired =
                CompletableFuture.runAsync(() -> cause(first), task -> new Thread(task, "fault").start());
        try {
            if (second.isPresent() && first.isMembershipChange()) {
                // Otherwise most faults would be over before any replica moves.
                repaired.copy()
                        .completeOnTimeout(null, random.nextInt(MAX_DELAY_MILLIS), TimeUnit.MILLISECONDS)
                        .join();
            }
            boolean overlapping = second.isPresent() && !repaired.isDone();
            second.ifPresent(this::cause);
            return overlapping;
        } finally {
            TimedWait.join(REPAIR_TIMEOUT, repaired);
        }
    }

    private ChaosFault draw(Kind kind, String busyTarget) {
        return Stream.generate(() -> faults.next(kind))
                .filter(fault -> !fault.target().equals(busyTarget))
                .filter(fault -> !(fault.killsNode() && fault.target().equals(SURVIVOR)))
                .findFirst()
                .orElseThrow();
    }

    private void cause(ChaosFault fault) {
        progress.log("%s: %s", site.name(), fault.text());
        if (fault.kind() == Kind.CLOCK_JUMPED) {
            sessions.duringClockJump(fault.action());
            latestClockTime = Instant.now().plus(CLOCK_LEAD);
        } else {
            fault.action().run();
        }
        progress.log("%s: finished: %s", site.name(), fault.text());
    }

    /** Call this between faults. Otherwise the loss of a worker could lose data that has too few replicas. */
    void awaitSettled() {
        load.check();
        load.inspector().awaitSettled();
    }

    public SiteWriter writer() {
        return writer;
    }

    /** @param time how long the faults have lasted */
    public boolean hasCheckedEnough(Duration time) {
        return load.hasCheckedEnough(time);
    }

    public void stop() {
        // After a write with a fast clock's time, a key may reject correct idempotency keys until that time has come.
        TimedWait.sleep(Duration.between(Instant.now(), latestClockTime));
        load.stop();
        progress.log("%s: %s.", site.name(), sessions.stopAndVerify());
        writer.stop();
        progress.log("%s; %s; %s.", writer, locks.stopAndVerify(), watches.stopAndVerify());
        timedCalls.forEach(calls -> progress.log("%s: %s.", site.name(), calls.stopAndVerify()));
    }

    /** Both sites must have stopped and caught up. */
    public void verify() {
        // The sites purge tombstones after a second, so the comparison ignores them.
        progress.log("%s: %s.", site.name(), load.verify(false));
    }

    public void saveHistory() throws IOException {
        load.saveHistory();
    }

    @Override
    public void close() {
        sessions.close();
        sessionLoop.close();
        load.close();
    }
}
