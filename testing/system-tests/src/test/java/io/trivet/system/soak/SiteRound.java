package io.trivet.system.soak;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.system.answers.AnswerLoad;
import io.trivet.system.chaos.ChaosFault;
import io.trivet.system.chaos.ChaosFault.Kind;
import io.trivet.system.chaos.ChaosFaultGenerator;
import io.trivet.system.chaos.CheckedLoad;
import io.trivet.system.chaos.LoadPace;
import io.trivet.system.check.DatabaseChecker;
import io.trivet.system.cluster.ClientEventLoop;
import io.trivet.system.cluster.LocalTestCluster;
import io.trivet.system.cluster.NodeUnderTest;
import io.trivet.system.consul.SessionLoad;
import io.trivet.system.sites.SiteUnderTest;
import io.trivet.system.support.ProgressLog;
import io.trivet.system.support.TimedWait;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The clients and faults of the main site in one round. Each round has new clients, so their records stay small. */
public final class SiteRound implements AutoCloseable {
    public static final String PREFIX = "chaos/";

    /** A full worker vacuums and truncates its tables. This worker is never full, so it relies on autovacuum. */
    private static final String NEVER_FULL = "w1";

    private static final int MAX_DRAWS = 100;
    private static final int MAX_DELAY_MILLIS = 15_000;
    private static final Duration REPAIR_TIMEOUT = Duration.ofMinutes(8);

    /** The Java client may keep the time of a wrong clock for ten more seconds. */
    private static final Duration CLOCK_LEAD = Duration.ofSeconds(ChaosFaultGenerator.MAX_JUMP_SECONDS + 10);

    private final SiteUnderTest site;
    private final SplittableRandom random;
    private final ProgressLog progress;
    private final SoakFailures failures;
    private final Path logs;
    private final CheckedLoad load;
    private final ChaosFaultGenerator faults;
    private final ImpairmentFaults impairments;
    private final DatabaseChecker databases;
    private final HistoryLoad histories;
    private final LockedCounter locks;
    private final ClientEventLoop loop = new ClientEventLoop();
    private final SessionLoad sessions;
    private final AnswerLoad answers;
    private final List<TimedCalls> timedCalls;
    private final QuotaLoad quota;
    private final Instant start = Instant.now();
    private volatile Instant latestClockTime = start;
    private boolean loadIsSound = true;
    private boolean answersAreSound = true;
    private boolean quotaIsSound = true;

    /** Starts the clients. */
    public SiteRound(
            SiteUnderTest site,
            int round,
            Path logs,
            SoakFailures failures,
            ProgressLog progress,
            SplittableRandom random)
            throws IOException {
        this.site = site;
        this.random = random;
        this.progress = progress;
        this.failures = failures;
        this.logs = logs;
        CheckedLoad.Options options =
                new CheckedLoad.Options(PREFIX + round + "/", LoadPace.GENTLE, site.access(), site::security, logs);
        load = new CheckedLoad(site.cluster(), options, progress, random.split());
        faults = load.faults(Optional.of(site.cluster()), random.split());
        impairments = new ImpairmentFaults(site, load.inspector());
        databases = new DatabaseChecker(loop.vertx(), site.cluster());
        histories = new HistoryLoad(site, loop);
        load.start();
        locks = new LockedCounter(site.client());
        sessions =
                new SessionLoad(loop, site.access(), site.cluster().nodes(), PREFIX + "consul/", Duration.ofSeconds(2));
        answers = new AnswerLoad(site.cluster(), options, CLOCK_LEAD, progress);
        answers.start();
        timedCalls = List.of(
                TimedCalls.ofTransactions(site.client()),
                TimedCalls.ofLists(site.client()),
                TimedCalls.ofSnapshots(site.client()));
        quota = new QuotaLoad(site, load.inspector());
    }

    /** Causes one fault, or two on different nodes, and repairs them. Returns whether two have overlapped. */
    boolean causeFaults(Kind kind, Optional<Kind> secondKind, Set<String> survivors) {
        for (int i = 0; i < MAX_DRAWS; i++) {
            ChaosFault first = draw(kind, survivors);
            Optional<ChaosFault> second = secondKind.map(other -> draw(other, survivors));
            if (second.isEmpty() || !second.get().target().equals(first.target())) {
                return causeTogether(first, second);
            }
        }
        // Both faults need the only node that may be killed.
        cause(draw(kind, survivors));
        awaitHealed();
        cause(draw(secondKind.orElseThrow(), survivors));
        return false;
    }

    private boolean causeTogether(ChaosFault first, Optional<ChaosFault> second) {
        CompletableFuture<Void> repaired =
                CompletableFuture.runAsync(() -> cause(first), task -> new Thread(task, "fault").start());
        if (second.isPresent() && first.isMembershipChange()) {
            // Otherwise most faults would be over before any replica moves.
            repaired.exceptionally(reportedBelow -> null)
                    .completeOnTimeout(null, random.nextInt(MAX_DELAY_MILLIS), TimeUnit.MILLISECONDS)
                    .join();
        }
        boolean overlapping = second.isPresent() && !repaired.isDone();
        assertAll(() -> second.ifPresent(this::cause), () -> TimedWait.join(REPAIR_TIMEOUT, repaired));
        return overlapping;
    }

    private ChaosFault draw(Kind kind, Set<String> survivors) {
        return Stream.generate(() -> next(kind))
                .filter(fault -> !(fault.killsNode() && survivors.contains(fault.target())))
                .findFirst()
                .orElseThrow();
    }

    private ChaosFault next(Kind kind) {
        List<String> workers = site.cluster().workersWithData();
        List<String> fillable =
                workers.stream().filter(worker -> !worker.equals(NEVER_FULL)).toList();
        return switch (kind) {
            case QUOTA_EXHAUSTED -> impairments.quotaExhausted(pick(fillable));
            case QUOTAS_FULL -> impairments.quotasFull(fillable);
            case LONG_CUT -> impairments.longCut(pick(workers));
            case ALL_LINKS_CUT -> impairments.allLinksCut();
            case NODE_STARVED -> impairments.starved(pick(workers));
            case TOAST_DAMAGED, PAGES_DAMAGED ->
                new PageDamage(site, databases, pick(workers), new Random(random.nextLong())).fault(kind);
            case WAL_LOST -> new LostWal(site, load.inspector(), databases, pick(workers)).fault();
            case LONG_OUTAGE -> new OutageFault(site, load.inspector(), databases, pick(workers)).fault();
            default -> faults.next(kind);
        };
    }

    private String pick(List<String> workers) {
        return workers.get(random.nextInt(workers.size()));
    }

    private void cause(ChaosFault fault) {
        progress.log("%tT %s", LocalTime.now(), fault.text());
        switch (fault.kind()) {
            case CLOCK_JUMPED -> {
                sessions.duringClockJump(fault.action());
                latestClockTime = Instant.now().plus(CLOCK_LEAD);
            }
            case QUOTA_EXHAUSTED -> histories.duringExhaustedDisk(fault.action());
            case WORKER_REMOVED, WORKER_REPLACED, TOAST_DAMAGED, PAGES_DAMAGED, WAL_LOST -> runAndKeepLog(fault);
            default -> fault.action().run();
        }
        progress.log("%tT finished: %s", LocalTime.now(), fault.text());
    }

    /** The fault may delete the log of its worker, but an open file stays readable. */
    private void runAndKeepLog(ChaosFault fault) {
        try (InputStream log = Files.newInputStream(
                site.cluster().data().resolve(fault.target()).resolve("log"))) {
            try {
                fault.action().run();
            } finally {
                Files.copy(log, logs.resolve("%s-until-%tH%<tM%<tS.log".formatted(fault.target(), LocalTime.now())));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Call this between faults. Otherwise the loss of a worker could lose data that has too few replicas. It ends the
     * soak if the site does not even heal with an operator's help.
     */
    void awaitHealed() {
        loadIsSound = loadIsSound && failures.check("the responses", load::check);
        if (!failures.check("the healing", load.inspector()::awaitSettled)) {
            failures.check("the restart of stopped nodes", this::restartStoppedNodes);
            assertTrue(load.inspector().settlesWithin(REPAIR_TIMEOUT), "The site does not heal, so the soak ends.");
        }
        answersAreSound = answersAreSound && failures.check("the lists and watches", answers::check);
        quotaIsSound = quotaIsSound && failures.check("the count of the quota", quota::awaitRightCount);
    }

    private void restartStoppedNodes() {
        LocalTestCluster cluster = site.cluster();
        List<String> withData = cluster.workersWithData();
        cluster.start(withData);
        cluster.workers().stream()
                .map(NodeUnderTest::name)
                .filter(worker -> !withData.contains(worker))
                .forEach(cluster::replace);
    }

    /** Stops the clients, and checks what they have seen. */
    public void stop() {
        failures.check(
                "the bank's progress",
                () -> assertTrue(
                        load.hasCheckedEnough(Duration.between(start, Instant.now())),
                        "Too few transfers, reads, snapshots or backups succeeded during the faults."));
        // After a write with a fast clock's time, a key may reject correct idempotency keys until that time has come.
        TimedWait.sleep(Duration.between(Instant.now(), latestClockTime));
        checkAndLog("the quota", quota::stopAndVerify);
        loadIsSound = loadIsSound && failures.check("the responses", load::stop);
        if (!loadIsSound) {
            load.close();
        }
        checkAndLog("the sessions", sessions::stopAndVerify);
        sessions.close();
        checkAndLog("the locks", locks::stopAndVerify);
        if (answersAreSound) {
            checkAndLog("the lists and watches", answers::stopAndVerify);
        }
        answers.close();
        timedCalls.forEach(calls -> checkAndLog("the timed calls", calls::stopAndVerify));
        checkAndLog("the histories", histories::stopAndVerify);
    }

    /** Both sites must have stopped and caught up. */
    public void verify(PurgeCheck purges) {
        List<String> workers = site.cluster().workersWithData();
        checkAndLog("the purges", () -> purges.verify(histories.deletedKeys(), databases, workers));
        if (loadIsSound) {
            // The sites purge tombstones after a second, so the comparison ignores them.
            checkAndLog("the history and the replicas", () -> load.verify(false));
        }
    }

    private void checkAndLog(String name, Supplier<String> summary) {
        failures.check(name, () -> progress.log("%s.", summary.get()));
    }

    @Override
    public void close() throws IOException {
        load.saveHistory();
        answers.close();
        sessions.close();
        loop.close();
        load.close();
    }
}
