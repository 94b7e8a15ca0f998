package io.trivet.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.trivet.client.KeyView;
import io.trivet.system.cluster.ClientEventLoop;
import io.trivet.system.cluster.LocalTestCluster;
import io.trivet.system.sites.SiteUnderTest;
import io.trivet.system.sites.SiteWriter;
import io.trivet.system.soak.ResourceUse;
import io.trivet.system.soak.SiteRound;
import io.trivet.system.soak.SoakFaults;
import io.trivet.system.support.ProgressLog;
import io.trivet.system.support.TimedWait;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Uses all features at two linked sites for hours, under random faults. After each round, it checks that nothing is
 * lost, deletes the round's keys, and samples what the nodes use. In the end, no sample may keep growing.
 */
@EnabledIfSystemProperty(named = "soak", matches = "\\d+", disabledReason = "-Dsoak=120 runs it for 120 minutes")
class SoakIT {
    private static final Path LOGS = Path.of("target", "soak-logs");
    private static final int ROUNDS = Integer.getInteger("rounds", 12);
    private static final int MAX_CUT_MILLIS = 30_000;
    private static final Duration MAX_EXTENSION = Duration.ofMinutes(3);
    private static final String HOME = "eu";

    private final ProgressLog progress = new ProgressLog();
    private final ClientEventLoop loop = new ClientEventLoop();
    private final long seed = Long.getLong("seed", System.currentTimeMillis());
    private final SplittableRandom random = new SplittableRandom(seed);

    /** A view of all keys of each site. It stays open through all rounds. */
    private final Map<SiteUnderTest, KeyView> views = new HashMap<>();

    private SiteUnderTest eu;
    private SiteUnderTest us;
    private SoakFaults faults;

    @TempDir
    private Path exchange;

    @AfterEach
    void stop() throws IOException {
        progress.log("Stopping both sites. %s", Objects.toString(faults, ""));
        for (SiteUnderTest site : Stream.of(eu, us).filter(Objects::nonNull).toList()) {
            try (site) {
                site.cluster().saveDiagnostics(LOGS.resolve(site.name()));
            }
        }
        loop.close();
    }

    @Test
    void losesNothingAndStopsGrowing() throws IOException {
        startSites();
        faults = new SoakFaults(eu.cluster(), this::disconnectSites, random);
        Duration length = Duration.ofMinutes(Long.getLong("soak")).dividedBy(ROUNDS);
        Instant start = Instant.now();
        ResourceUse use = new ResourceUse(LOGS.resolve("heap"));
        for (int round = 1; round <= ROUNDS; round++) {
            progress.log("Round %d of %d, seed %d. %s", round, ROUNDS, seed, faults);
            runRound(round, start.plus(length.multipliedBy(round)));
            deleteKeys();
            for (SiteUnderTest site : List.of(eu, us)) {
                sample(site, use);
            }
            progress.log("After each round:%n%s", use);
        }
        if (ROUNDS < 3) {
            progress.log("WARNING: Leaks were not checked, because that needs three rounds.");
        } else {
            assertEquals(List.of(), use.growing(), "These figures keep growing.");
        }
        assumeTrue(faults.canCauseAllKinds(), faults::toString);
    }

    private void startSites() throws IOException {
        eu = new SiteUnderTest("eu", exchange, LocalTestCluster.forSoak());
        eu.start(loop.vertx());
        us = new SiteUnderTest("us", exchange, LocalTestCluster.forSoak());
        us.start(loop.vertx());
        eu.linkWith(us, HOME);
        for (SiteUnderTest site : List.of(eu, us)) {
            progress.log("%s runs in %s.", site.name(), site.cluster().location());
            views.put(site, site.client().view("").await());
        }
    }

    private void runRound(int number, Instant end) throws IOException {
        List.of(eu, us).forEach(SiteWriter::prepare);
        try (SiteRound first = new SiteRound(eu, number, LOGS, progress, random);
                SiteRound second = new SiteRound(us, number, LOGS, progress, random)) {
            List<SiteRound> rounds = List.of(first, second);
            try {
                boolean enough = causeFaults(end, rounds);
                rounds.forEach(SiteRound::stop);
                verify(rounds);
                assertTrue(enough, "Too few transfers, reads or backups of the bank succeeded during the faults.");
            } catch (AssertionError | RuntimeException e) {
                progress.log("FAILED with seed %d: %s", seed, e.getMessage());
                first.saveHistory();
                second.saveHistory();
                throw e;
            }
        }
    }

    /** As in {@code ChaosIT}, the faults go on until the banks have checked enough. Returns whether they have. */
    private boolean causeFaults(Instant end, List<SiteRound> rounds) {
        Instant start = Instant.now();
        faults.runUntil(end, rounds);
        Duration time = Duration.between(start, Instant.now());
        while (!rounds.stream().allMatch(round -> round.hasCheckedEnough(time))) {
            if (Instant.now().isAfter(start.plus(time).plus(MAX_EXTENSION))) {
                return false;
            }
            faults.runUntil(Instant.now().plusSeconds(15), rounds);
        }
        return true;
    }

    private void disconnectSites() {
        progress.log("The links are cut.");
        eu.cutLinkWith(us, HOME);
        TimedWait.sleep(Duration.ofMillis(random.nextInt(MAX_CUT_MILLIS)));
        eu.linkWith(us, HOME);
    }

    private void verify(List<SiteRound> rounds) {
        catchUp();
        assertEquals(eu.values("shared/"), us.values("shared/"));
        for (SiteUnderTest site : List.of(eu, us)) {
            SiteWriter.assertNothingLost(
                    site, rounds.stream().map(SiteRound::writer).toList());
            awaitCurrentView(site);
        }
        rounds.forEach(SiteRound::verify);
    }

    private void catchUp() {
        eu.catchUpWith(us);
        us.catchUpWith(eu);
    }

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

    /** Every round starts without keys, so any lasting growth of the databases is waste. */
    private void deleteKeys() {
        List.of("shared/", "home/")
                .forEach(prefix -> eu.client().deletePrefix(prefix).await());
        for (SiteUnderTest site : List.of(eu, us)) {
            List.of(SiteRound.PREFIX, "bank/")
                    .forEach(prefix -> site.client().deletePrefix(prefix).await());
        }
        catchUp();
    }

    private static void sample(SiteUnderTest site, ResourceUse use) throws IOException {
        String name = site.name() + "-" + SiteRound.SURVIVOR;
        use.sampleNode(name, site.cluster().pidOf(SiteRound.SURVIVOR));
        use.sampleDatabase(name, site.cluster().postgres(SiteRound.SURVIVOR).home());
    }
}
