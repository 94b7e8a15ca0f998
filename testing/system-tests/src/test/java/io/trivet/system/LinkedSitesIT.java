package io.trivet.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.CausalSession;
import io.trivet.api.KeyVersions;
import io.trivet.api.LockOptions;
import io.trivet.api.NotAtHomeException;
import io.trivet.api.NotDoneException;
import io.trivet.api.ReadOptions;
import io.trivet.api.WriteOptions;
import io.trivet.client.Batch;
import io.trivet.client.Lease;
import io.trivet.fixture.TestRun;
import io.trivet.fixture.Waits;
import io.trivet.system.cluster.ClientEventLoop;
import io.trivet.system.cluster.NodeUnderTest;
import io.trivet.system.sites.SiteUnderTest;
import io.trivet.system.sites.SiteWriter;
import io.trivet.system.support.ProgressLog;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs two real sites over HTTPS through faults and disasters, while clients write at both. */
class LinkedSitesIT {
    private static final String KEY = "shared/plum";

    private final ProgressLog progress = new ProgressLog();
    private final ClientEventLoop loop = new ClientEventLoop();
    private final List<SiteWriter> writers = new ArrayList<>();
    private SiteUnderTest eu;
    private SiteUnderTest us;
    private String home = "eu";

    @TempDir
    private Path exchange;

    @AfterEach
    void stop() throws IOException {
        try (loop;
                SiteUnderTest first = eu;
                SiteUnderTest second = us) {
            first.cluster().saveDiagnostics(Path.of("target", "sites-logs", "eu"));
            if (second != null) {
                second.cluster().saveDiagnostics(Path.of("target", "sites-logs", "us"));
            }
            writers.forEach(SiteWriter::stop);
        }
    }

    @Test
    void losesNoWrite() throws IOException {
        eu = new SiteUnderTest("eu", exchange, !TestRun.SHORT);
        eu.start(loop.vertx());
        us = new SiteUnderTest("us", exchange, !TestRun.SHORT);
        us.start(loop.vertx());
        us.client().put("private", "only in us").await();
        link();
        assertDeclined("command-refused", us.client().admin().keepHistory("shared/", 10, Duration.ofDays(1)));
        us.run("trivet undo --prefix home/ --to 1s").exits(5).says("sites");
        List.of(eu, us).forEach(SiteWriter::prepare);
        List.of(eu, us).forEach(site -> writers.add(new SiteWriter(site)));

        cutTheLink();
        us.run("trivet backup --to backups/").exits(0).says("only copies of 'home/'");
        assertFalse(eu.run("trivet backup --to home.backup").exits(0).messages().contains("copies"));
        assertTrue(us.run("trivet backup inspect backups/ --versions").output().matches("(?s)(?=.*ripe).*sweet.*"));
        moveTheHome();
        if (!TestRun.SHORT) {
            breakNodes();
        }
        restoreTheHome();

        writers.forEach(SiteWriter::stop);
        eu.catchUpBothWays(us);
        Map<String, String> expected = eu.values("");
        assertNull(expected.put("private", "only in us"));
        assertEquals(expected, us.values(""));
        assertEquals(Set.of("ripe", "sweet"), versions(us));
        List.of(eu, us).forEach(site -> SiteWriter.assertNothingLost(site, writers));
        progress.log("Both sites are equal, and nothing is lost: %s.", writers);

        us.client().admin().leaveSites().await();
        assertTrue(us.client().deletePrefix("home/").await() > 0);
        eu.awaitLink("down");
        assertEquals("3", eu.values("home/a").get("home/a"));
    }

    private void link() {
        eu.linkWith(us, home);
        eu.catchUpBothWays(us);
        progress.log("The sites are linked, with the home %s.", home);
    }

    private void cutTheLink() throws IOException {
        eu.cutLinkWith(us, home);
        assertTrue(us.client().admin().diagnosis().await().encode().contains("The link from the site eu is down"));
        CausalSession session = new CausalSession();
        String euTag = eu.client()
                .put(KEY, "ripe", new WriteOptions().setSession(session))
                .await()
                .etag();
        String usTag = us.client().put(KEY, "sweet").await().etag();
        ReadOptions brief = new ReadOptions().setSession(session).setTimeout(Duration.ofSeconds(2));
        assertThrows(NotDoneException.class, () -> us.client().get(KEY, brief).await());
        assertDeclined("precondition-failed", us.client().put(KEY, "x", new WriteOptions().setIfMatch(euTag)));

        link();
        assertEquals(
                1,
                us.client()
                        .get(KEY, new ReadOptions().setSession(session))
                        .await()
                        .orElseThrow()
                        .conflicts()
                        .orElseThrow());
        String conflicts = us.run("trivet list shared/p --conflicts -o json").output();
        assertTrue(conflicts.matches("(?s)(?=.*shared/plum).*\"conflicts\": ?1.*"), conflicts);
        assertEquals("", us.run("trivet list private --conflicts").output());
        assertDeclined("precondition-failed", us.client().put(KEY, "x", new WriteOptions().setIfMatch(usTag)));
        us.client().touch(KEY, Duration.ofDays(1)).await();
        assertDeclined("needs-home", us.client().increment(KEY, 1));
        assertDeclined("needs-home", us.client().putOwned("shared/owned", "x", Duration.ofMinutes(1)));
        assertDeclined("needs-home", us.client().transaction().put(KEY, "x").commit());
    }

    private void moveTheHome() {
        LockOptions options = new LockOptions().setPrefix("home/locks/").setLease(Duration.ofHours(1));
        Lease lease =
                eu.client().lock("job", options).acquire(Duration.ofSeconds(30)).await();
        home = "us";
        link();

        NotAtHomeException moved = assertThrows(
                NotAtHomeException.class, () -> eu.client().put("home/a", "1").await());
        assertEquals(us.urls(), moved.homeUrls());
        Batch batch = eu.client().batch();
        Future<?> withoutHome = batch.increment(KEY, 1);
        Future<?> elsewhere = batch.put("home/a", "1");
        batch.execute().await();
        assertDeclined("needs-home", withoutHome);
        assertEquals(
                us.urls(),
                assertThrows(NotAtHomeException.class, elsewhere::await).homeUrls());
        assertTrue(us.client().put("home/a", "1").await().fencingNumber() > lease.fencingNumber());
        assertDeclined("lock-timeout", us.client().lock("job", options).acquire(Duration.ofMillis(200)));
    }

    private void breakNodes() {
        for (NodeUnderTest node : eu.cluster().nodes()) {
            List<String> names = List.of(node.name());
            eu.cluster().pause(names);
            us.cluster().kill(names);
            us.cluster().start(names);
            eu.cluster().unpause(names);
            progress.log("%s was frozen in eu, and killed in us.", node.name());
            link();
        }
    }

    /** A lost site takes its unsent writes with it. So its writer stops first, and only the other one goes on. */
    private void restoreTheHome() throws IOException {
        writers.get(1).stop();
        long fencingNumber = us.client().put("home/a", "2").await().fencingNumber();
        eu.catchUpWith(us);
        removeTheHome();
        us.close();
        us = new SiteUnderTest("us", exchange, !TestRun.SHORT);
        us.start(loop.vertx());
        us.run("trivet restore backups/ --skip shared/ --skip home/").exits(0);
        link();

        assertTrue(us.client().put("home/a", "3").await().fencingNumber() > fencingNumber);
        // The backup has version 1 of the plan, and the restored site skips 20 further ones.
        assertEquals(
                "us.22",
                us.client()
                        .versions("home/a")
                        .await()
                        .orElseThrow()
                        .versions()
                        .get(0)
                        .site());
    }

    /** The operator removes the home while it still runs, and tells only the other site. */
    private void removeTheHome() {
        eu.removeOtherSite();
        Waits.awaitInCluster(() -> us.client()
                .put("home/b", "1")
                .map(false)
                .otherwise(cause -> cause instanceof NotAtHomeException moved
                        && moved.homeUrls().equals(eu.urls()))
                .await());
        Waits.awaitInCluster(
                () -> eu.client().put("home/b", "2").map(true).otherwise(false).await());
    }

    private static Set<String> versions(SiteUnderTest site) {
        return site.client().versions(KEY).await().orElseThrow().versions().stream()
                .map(KeyVersions.Version::text)
                .collect(Collectors.toSet());
    }

    private static void assertDeclined(String type, Future<?> call) {
        assertEquals(type, assertThrows(NotDoneException.class, call::await).type());
    }
}
