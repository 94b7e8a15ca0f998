package io.trivet.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.fixture.SelfCheckFailures;
import io.trivet.fixture.TestRun;
import io.trivet.fixture.Waits;
import io.trivet.local.tools.LocalPorts;
import io.trivet.system.cluster.ClientEventLoop;
import io.trivet.system.cluster.TestHttpClient.Answer;
import io.trivet.system.damage.DataDirNode;
import io.trivet.system.damage.DatabaseFiles;
import io.trivet.system.damage.DatabaseFiles.Kind;
import io.trivet.system.damage.KnownKeys;
import io.trivet.system.support.ProgressLog;
import io.trivet.system.support.TimedWait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Damages pages of one node of three. {@code -Ddamages} and {@code -Dseed} control the random damages. */
@SelfCheckFailures.CorruptsRows
class DamagedPagesIT {

    private static final int DAMAGES = Integer.getInteger("damages", 20);

    /** The worker survives most damage to rows, so these damages rarely hide each other. Any other comes alone. */
    private static final int PAGES_OF_ROWS_PER_ROUND = 5;

    private static final List<String> ROWS = List.of("rows", "rows_toast");

    /** A worker reads some tables only every few seconds. */
    private static final Duration PERIODIC_WORK = Duration.ofSeconds(5);

    private final long seed = Long.getLong("seed", System.nanoTime());
    private final Random random = new Random(seed);
    private final ProgressLog progress = new ProgressLog();
    private final ClientEventLoop loop = new ClientEventLoop();
    private final ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
    private final List<DataDirNode> nodes = new ArrayList<>();
    private final List<String> nextRelations = new ArrayList<>(List.of("partitions"));
    private final Map<String, Integer> counts = new TreeMap<>();
    private DataDirNode w1;
    private DatabaseFiles files;
    private KnownKeys keys;

    @BeforeEach
    void start(@TempDir Path home) throws IOException {
        // PostgreSQL runs as another user if the test runs as root.
        Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxr-xr-x"));
        int ports = random.ints(50, 9_000, 12_000)
                .filter(first -> IntStream.range(first, first + 10).allMatch(LocalPorts::isFree))
                .findFirst()
                .orElseThrow();
        for (int number = 1; number <= 3; number++) {
            nodes.add(new DataDirNode(loop, home, ports, number));
            nodes.get(number - 1).start();
        }
        nodes.forEach(node -> assertTrue(node.awaitServing()));
        w1 = nodes.get(0);
        keys = new KnownKeys(nodes.get(2), new Random(seed));
        files = new DatabaseFiles(w1, random);
        progress.log("Three nodes have the keys. The seed is %d.", seed);
    }

    @AfterEach
    void stop() {
        writer.shutdownNow();
        nodes.forEach(DataDirNode::kill);
        loop.close();
    }

    @Test
    void survivesChosenDamage() throws IOException {
        nodes.forEach(keys::awaitSettled);
        aLostPageHeals();
        if (TestRun.SHORT) {
            return;
        }
        flippedBitsDoNotStopTheRefillOfAnotherNode();

        files.whileRunning(() -> assertTrue(files.damageRandomPage("partitions", Kind.ZEROS)));
        assertTrue(w1.awaitExitForRefill().contains("promises or configs are lost"));
        keys.assertAllRight();

        IntStream.range(0, 3).forEach(crash -> nodes.get(1).crashPostgres());
        nodes.get(1).awaitExitForRefill();
    }

    /** A list, a snapshot, a count and a deletion are the first requests to meet the lost page. */
    private void aLostPageHeals() throws IOException {
        files.whileStopped(() -> assertTrue(files.damagePageWith("value of k100 ", "rows", Kind.ZEROS)));
        assertTrue(w1.awaitServing());
        progress.log("A page of zeros: w1 lacks %d rows.", keys.badRowsOf("w1").size());
        keys.deleteDuring("k102", keys::assertListsRight);
        TimedWait.until("healing w1", Duration.ofSeconds(120), () -> {
            keys.assertGetsRight();
            return keys.badRowsOf("w1").stream().findAny().map(Answer::toString);
        });
        assertOthersAreIntact();
    }

    private void flippedBitsDoNotStopTheRefillOfAnotherNode() throws IOException {
        files.whileStopped(() -> {
            assertTrue(files.damagePageWith("value of k300 ", "rows", Kind.FLIPPED_BIT));
            assertTrue(files.damagePageWith("value of k209 ", "rows_toast", Kind.FLIPPED_BIT));
        });
        assertTrue(w1.awaitServing());
        nodes.get(1).refill();

        assertOthersAreIntact();
        keys.assertAllRight();
        List<Answer> unreadable = keys.badRowsOf("w1");
        assertFalse(unreadable.isEmpty());
        unreadable.forEach(answer -> assertTrue(answer.content().contains("is damaged on its disk"), answer::toString));
        progress.log("Refilled w2, while w1 serves all but %d rows.", unreadable.size());
    }

    @Test
    @Tag("not-short")
    void aDamagedNodeRefillsItself() throws IOException {
        w1.allowAutomaticRefill();
        files.whileStopped(() -> {});
        assertTrue(w1.awaitServing());
        ScheduledFuture<?> writes = writer.scheduleWithFixedDelay(keys::writeSome, 0, 50, TimeUnit.MILLISECONDS);

        files.whileRunning(() -> assertTrue(files.damageRandomPage("partitions", Kind.ZEROS)));
        keys.assertAllRight();
        w1.awaitAutomaticRefill();
        awaitWarning(true);
        progress.log("w1 has lost its promises while it ran, and has refilled itself.");

        w1.stop();
        w1.deleteWal();
        w1.start();
        assertTrue(w1.awaitExitForRefill().contains("an earlier database is still set aside"));
        w1.deleteOldDatabases();
        w1.start();
        w1.awaitAutomaticRefill();
        awaitWarning(true);
        w1.deleteOldDatabases();
        awaitWarning(false);
        progress.log("w1 has lost its WAL while it was stopped, and has refilled itself.");

        keys.assertAllRight();
        assertFalse(writes.isDone(), "the writer has failed");
        writes.cancel(false);
        keys.assertNoRequestFailed();
        assertEquals(List.of(), keys.badRowsOf("w1"));
        progress.log("%s.", keys.summary());
    }

    private void awaitWarning(boolean isShown) {
        nodes.get(2).awaitText("/v1/cluster", "w1 has set its damaged database aside", isShown);
        w1.awaitText("/metrics", "trivet_store_set_aside{node=\"w1\"} 1", isShown);
    }

    @Test
    @Tag("not-short")
    void survivesRandomDamage() throws IOException {
        ScheduledFuture<?> writes = writer.scheduleWithFixedDelay(keys::writeSome, 0, 50, TimeUnit.MILLISECONDS);
        Waits.within(Duration.ofSeconds(90))
                .pollInterval(Duration.ofSeconds(1))
                .alias("a purge")
                .until(() -> keys.countPurged() > 0);
        int done = 0;
        for (int round = 0; done < DAMAGES; round++) {
            done += damageAndCheck(round % 2 == 1 ? 0 : Math.min(PAGES_OF_ROWS_PER_ROUND, DAMAGES - done));
        }
        assertFalse(writes.isDone(), "the writer has failed");
        writes.cancel(false);
        assertOthersAreIntact();
        counts.forEach((name, count) -> progress.log("%4d  %s", count, name));
        progress.log("%d damages, %s. %d keys are purged.", done, keys.summary(), keys.countPurged());
    }

    /** Returns the number of damaged pages. */
    private int damageAndCheck(int pagesOfRows) throws IOException {
        List<String> damages = new ArrayList<>();
        DatabaseFiles.Damage damage = () -> {
            while (damages.size() < Math.max(1, pagesOfRows)) {
                damageOnePage(pagesOfRows > 0 ? ROWS.get(random.nextInt(ROWS.size())) : nextRelation())
                        .ifPresent(damages::add);
            }
        };
        boolean running = files.canDamageWhileRunning() && random.nextInt(4) > 0;
        if (running) {
            damageUnlessExiting(damage);
            keys.assertAllRight();
            TimedWait.poll(
                    pagesOfRows > 0 ? Duration.ofSeconds(1) : PERIODIC_WORK,
                    Duration.ofMillis(200),
                    w1::isAlive,
                    alive -> !alive);
        } else {
            files.whileStopped(damage);
        }
        String outcome = check();
        String state = running ? "running" : "stopped";
        progress.log("%s, while %s: %s.", damages, state, outcome);
        counts.merge("state: " + state, damages.size(), Integer::sum);
        counts.merge("outcome: " + outcome, damages.size(), Integer::sum);
        return damages.size();
    }

    /** The worker may have met the damage of an earlier round just now. */
    private void damageUnlessExiting(DatabaseFiles.Damage damage) throws IOException {
        try {
            files.whileRunning(damage);
        } catch (AssertionError | RuntimeException failure) {
            progress.log("Cannot damage w1, so it must be exiting: %s", failure);
            w1.awaitExitForRefill();
        }
    }

    /** Takes each relation once before it repeats any. */
    private String nextRelation() {
        if (nextRelations.isEmpty()) {
            nextRelations.addAll(files.relations());
            nextRelations.removeAll(ROWS);
            Collections.shuffle(nextRelations, random);
        }
        return nextRelations.remove(0);
    }

    private Optional<String> damageOnePage(String relation) throws IOException {
        List<Kind> kinds = Arrays.asList(Kind.values());
        Collections.shuffle(kinds, random);
        for (Kind kind : kinds) {
            if (files.damageRandomPage(relation, kind)) {
                counts.merge("kind: " + kind, 1, Integer::sum);
                counts.merge("relation: " + relation, 1, Integer::sum);
                return Optional.of(kind + " in " + relation);
            }
        }
        return Optional.empty();
    }

    /** Returns the outcome for w1, which includes the effects of earlier rounds. */
    private String check() throws IOException {
        w1.awaitServing();
        keys.assertAllRight();
        boolean hasBadRows = w1.isAlive() && !keys.badRowsOf("w1").isEmpty();
        if (w1.awaitServing()) {
            return hasBadRows ? "serves, with bad rows" : "serves, with all rows right";
        }
        progress.log("%.260s", w1.awaitExitForRefill());
        w1.refill();
        files = new DatabaseFiles(w1, random);
        return "exited and was refilled";
    }

    private void assertOthersAreIntact() {
        for (String worker : List.of("w2", "w3")) {
            TimedWait.until(
                    "the rows of " + worker,
                    Duration.ofSeconds(30),
                    () -> keys.badRowsOf(worker).stream().findAny().map(Answer::toString));
        }
    }
}
