package io.trivet.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.trivet.api.ViewOptions;
import io.trivet.client.KeyView;
import io.trivet.fixture.SelfCheckFailures;
import io.trivet.fixture.Waits;
import io.trivet.system.check.DatabaseChecker;
import io.trivet.system.cluster.ClientEventLoop;
import io.trivet.system.cluster.LocalTestCluster;
import io.trivet.system.rest.ClusterRestCheck;
import io.trivet.system.rest.LoadedCluster;
import io.trivet.system.rest.SoakBursts;
import io.trivet.system.sites.SiteUnderTest;
import io.trivet.system.sites.SiteWriter;
import io.trivet.system.soak.HistoryLoad;
import io.trivet.system.soak.ImpairmentFaults;
import io.trivet.system.soak.PurgeCheck;
import io.trivet.system.soak.ResourceUse;
import io.trivet.system.soak.SiteRound;
import io.trivet.system.soak.SoakEvidence;
import io.trivet.system.soak.SoakFailures;
import io.trivet.system.soak.SoakFaults;
import io.trivet.system.support.ProgressLog;
import io.trivet.system.support.TimedWait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Uses all features of three nodes for hours, under random faults, with bursts of the costliest requests, and with a
 * linked site of one node. After each round, it checks that nothing is lost and that both sites come to rest, deletes
 * the round's keys, and samples what the nodes use. In the end, no check may have failed, and no sample may keep
 * growing.
 */
@EnabledIfSystemProperty(named = "soak", matches = "\\d+", disabledReason = "-Dsoak=120 runs it for 120 minutes")
@SelfCheckFailures.CorruptsRows
class SoakIT {
    private static final Path LOGS = Path.of("target", "soak-logs", "%tF-%<tH%<tM%<tS".formatted(LocalDateTime.now()));
    private static final int ROUNDS = Integer.getInteger("rounds", 12);

    /** After these rounds, faults kill only one node of three, so that the others live long enough to show a leak. */
    private static final int EARLY_ROUNDS = ROUNDS / 4;

    private static final int MAX_CUT_MILLIS = 30_000;
    private static final Duration WRITE_PAUSE = Duration.ofMillis(400);
    private static final Duration DELETE_TIMEOUT = Duration.ofMinutes(3);
    private static final String HOME = "eu";
    private static final List<String> PREFIXES = List.of(
            "shared/",
            "home/",
            SiteRound.PREFIX,
            HistoryLoad.PREFIX,
            "bank/",
            SoakBursts.PREFIX,
            ClusterRestCheck.PREFIX);

    /** A view ends if it exceeds its limits, and one burst can exceed the default ones. */
    private static final ViewOptions VIEW_LIMITS =
            new ViewOptions().setMaxKeys(1_000_000).setMaxBytes(512L << 20);

    private final ProgressLog progress = new ProgressLog();
    private final ClientEventLoop loop = new ClientEventLoop();
    private final SoakFailures failures = new SoakFailures(progress, number -> saveEvidence("failure-" + number));
    private final PurgeCheck purges = new PurgeCheck();
    private final long seed = Long.getLong("seed", System.currentTimeMillis());
    private final SplittableRandom random = new SplittableRandom(seed);

    /** A view of all keys of each site. It stays open through all rounds. */
    private final Map<SiteUnderTest, KeyView> views = new HashMap<>();

    private final Map<SiteUnderTest, LoadedCluster> loadedClusters = new HashMap<>();

    private SiteUnderTest eu;
    private SiteUnderTest us;
    private SoakFaults faults;
    private SoakBursts bursts;

    @TempDir
    private Path exchange;

    @AfterEach
    void stop() {
        Optional.ofNullable(bursts).ifPresent(SoakBursts::close);
        sites().forEach(SiteUnderTest::close);
        loadedClusters.values().forEach(LoadedCluster::close);
        loop.close();
    }

    @Test
    void losesNothingAndStopsGrowing() throws IOException {
        ResourceUse use = new ResourceUse(LOGS.resolve("heap"), ROUNDS - EARLY_ROUNDS);
        failures.check("a step that ends the soak", () -> runRounds(use));
        if (ROUNDS < 3) {
            progress.log("WARNING: Leaks were not checked, because that needs three rounds.");
        } else {
            failures.check("the samples", () -> assertEquals(List.of(), use.growing(), "These figures keep growing."));
            for (String survivor : List.of("eu-w1", "eu-w2", "us-w1")) {
                failures.check("the life of " + survivor, () -> use.assertLivedLongEnough(survivor));
            }
        }
        report(use);
        failures.assertNone();
        assumeTrue(faults.canCauseAllKinds(), faults::toString);
    }

    private void runRounds(ResourceUse use) throws IOException {
        startSites();
        faults = new SoakFaults(eu.cluster(), this::disconnectSites, failures, random);
        faults.spare("w1");
        bursts = new SoakBursts(loadedClusters.get(eu), progress);
        Duration length = Duration.ofMinutes(Long.getLong("soak")).dividedBy(ROUNDS);
        Instant start = Instant.now();
        for (int round = 1; round <= ROUNDS; round++) {
            progress.log("Round %d of %d, seed %d.", round, ROUNDS, seed);
            if (round > EARLY_ROUNDS) {
                faults.spare("w2");
            }
            runRound(round, start.plus(length.multipliedBy(round)));
            sites().forEach(site -> failures.check("the site " + site.name() + " at rest", () -> awaitRest(site)));
            deleteKeys();
            for (SiteUnderTest site : sites()) {
                failures.check("the sample of " + site.name(), () -> sample(site, use));
            }
            saveEvidence("round-" + round);
            report(use);
        }
    }

    private List<SiteUnderTest> sites() {
        return Stream.of(eu, us).filter(Objects::nonNull).toList();
    }

    private void saveEvidence(String name) {
        for (SiteUnderTest site : sites()) {
            SoakEvidence.save(site.cluster(), loop.vertx(), LOGS.resolve(name).resolve(site.name()), progress);
        }
    }

    private void report(ResourceUse use) throws IOException {
        String report = "Seed %d. %s%n%s%n%s%n%s%n"
                .formatted(seed, Objects.toString(faults, ""), Objects.toString(bursts, ""), use, failures);
        progress.log("%s", report);
        Files.writeString(LOGS.resolve("report.txt"), report);
    }

    private void startSites() throws IOException {
        us = new SiteUnderTest("us", exchange, new LocalTestCluster(0, 1));
        us.start(loop.vertx());
        eu = new SiteUnderTest("eu", exchange, LocalTestCluster.forSoak());
        ImpairmentFaults.setQuota(eu.cluster());
        eu.start(loop.vertx());
        eu.linkWith(us, HOME);
        for (SiteUnderTest site : sites()) {
            progress.log("%s runs in %s.", site.name(), site.cluster().location());
            views.put(site, site.client().view("", VIEW_LIMITS).await());
            loadedClusters.put(site, LoadedCluster.of(site));
        }
    }

    private void runRound(int number, Instant end) throws IOException {
        sites().forEach(SiteWriter::prepare);
        try (SiteRound round = new SiteRound(eu, number, LOGS.resolve("round-" + number), failures, progress, random)) {
            List<SiteWriter> writers = sites().stream()
                    .map(site -> new SiteWriter(site, WRITE_PAUSE))
                    .toList();
            bursts.startRound(number);
            faults.runUntil(end, round);
            if (number == ROUNDS) {
                faults.runMissingKinds(round);
            }
            failures.check("the bursts", bursts::finishRound);
            round.stop();
            for (SiteWriter writer : writers) {
                failures.check("the writes of shared keys", writer::stop);
                progress.log("%s.", writer);
            }
            failures.check("the shared keys", () -> verifySharedKeys(writers));
            sites().forEach(site -> failures.check("the view", () -> awaitCurrentView(site)));
            round.verify(purges);
        }
    }

    private void disconnectSites() {
        progress.log("The links are cut.");
        try {
            eu.cutLinkWith(us, HOME);
            TimedWait.sleep(Duration.ofMillis(random.nextInt(MAX_CUT_MILLIS)));
        } finally {
            eu.linkWith(us, HOME);
        }
    }

    private void verifySharedKeys(List<SiteWriter> writers) {
        eu.catchUpBothWays(us);
        assertEquals(eu.values("shared/"), us.values("shared/"));
        sites().forEach(site -> SiteWriter.assertNothingLost(site, writers));
    }

    /**
     * Compares only the final state, because the shared keys and the bursts have no record of their states. {@code
     * AnswerLoad} checks each update of another view, and the lists.
     */
    private void awaitCurrentView(SiteUnderTest site) {
        TimedWait.until("waiting for the view of " + site.name(), Duration.ofSeconds(60), () -> {
            Map<String, String> seen = new TreeMap<>();
            views.get(site).asMap().forEach((key, entry) -> seen.put(key, entry.text()));
            Map<String, String> stored = site.values("");
            return Stream.concat(stored.keySet().stream(), seen.keySet().stream())
                    .filter(key -> !Objects.equals(seen.get(key), stored.get(key)))
                    .findFirst()
                    .map(key -> "Its %s is %s instead of %s.".formatted(key, seen.get(key), stored.get(key)));
        });
    }

    private void awaitRest(SiteUnderTest site) {
        new ClusterRestCheck(loadedClusters.get(site)).awaitWithViewAndLink();
        progress.log("%s is at rest.", site.name());
    }

    /** Every round starts without keys, so any lasting growth of the databases is waste. */
    private void deleteKeys() {
        PREFIXES.forEach(prefix -> deletePrefix(eu, prefix));
        deletePrefix(us, ClusterRestCheck.PREFIX);
        failures.check("the deletion of shared keys", () -> eu.catchUpBothWays(us));
    }

    private static void deletePrefix(SiteUnderTest site, String prefix) {
        site.cluster()
                .retry(
                        DELETE_TIMEOUT,
                        () -> Waits.await(
                                "deleting " + prefix,
                                DELETE_TIMEOUT,
                                site.client().deletePrefix(prefix)));
    }

    private void sample(SiteUnderTest site, ResourceUse use) throws IOException {
        LocalTestCluster cluster = site.cluster();
        DatabaseChecker databases = new DatabaseChecker(loop.vertx(), cluster);
        for (String worker : cluster.workersWithData()) {
            String name = site.name() + "-" + worker;
            use.sampleNode(name, cluster.pidOf(worker));
            use.sampleDatabase(name, cluster.postgres(worker).home(), sql -> databases.query(worker, sql));
        }
    }
}
