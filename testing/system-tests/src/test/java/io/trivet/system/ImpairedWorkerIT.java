package io.trivet.system;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.fixture.TestRun;
import io.trivet.local.cluster.TlsMode;
import io.trivet.local.tools.HttpAccess;
import io.trivet.system.cluster.ClockOffset;
import io.trivet.system.cluster.Installation;
import io.trivet.system.cluster.LocalCliDriver;
import io.trivet.system.cluster.LocalTestCluster;
import io.trivet.system.cluster.NodeUnderTest;
import io.trivet.system.cluster.PatchedLauncher;
import io.trivet.system.load.BulkKeys;
import io.trivet.system.support.TimedWait;
import io.trivet.system.upgrade.UnretriedCalls;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Gives w1 a wrong clock, and then a damaged database. It must give up leading both times, and harm no key. */
class ImpairedWorkerIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final int PARTITIONS = 3;
    private static final int EXPIRING_KEYS = 30;
    private static final int CONSUL_PORT_OFFSET = 500;
    private static final int TWO_HOURS = 7_200;

    private ClusterFixture fixture;
    private LocalTestCluster cluster;
    private UnretriedCalls calls;

    @BeforeEach
    void open() throws IOException {
        cluster = new LocalTestCluster(1, 3, PatchedLauncher.command(List.of(ClockOffset.PATCH)), true, TlsMode.OFF);
        fixture = new ClusterFixture(cluster, Path.of("target", "impaired-logs"));
        calls = new UnretriedCalls(fixture.loop().vertx(), HttpAccess.PLAIN);
        LocalCliDriver.addSettings(
                cluster.data(),
                JsonObject.of(
                        "c1",
                        JsonObject.of("PARTITIONS", PARTITIONS),
                        "w1",
                        JsonObject.of("CONSUL_PORT", consul().port())));
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void anImpairedWorkerGivesUpLeading() throws IOException {
        fixture.run(() -> {
            fixture.start("Starting a new cluster in " + cluster.location());
            fixture.writeThroughEveryNode();
            survivesAWrongClock();
            if (!TestRun.SHORT) {
                survivesLostRows();
                scrubsDuringAFailover();
            }
        });
    }

    private NodeUnderTest consul() {
        return new NodeUnderTest("w1", cluster.node("w1").port() + CONSUL_PORT_OFFSET);
    }

    private void survivesAWrongClock() {
        awaitW1("", 1);
        sendToExpiringKeys(HttpMethod.PUT, "?ttl=1h", 201);
        String session = calls.expect(200, consul(), "PUT /v1/session/create {'TTL':'600s'}")
                .json()
                .getString("ID");
        calls.expect(200, consul(), "PUT /v1/kv/leader?acquire=" + session);

        cluster.clocks().orElseThrow().accept("w1", TWO_HOURS);
        assertTrue(calls.expect(200, consul(), "GET /v1/kv/leader").text().contains(session));
        sendToExpiringKeys(HttpMethod.GET, "", 200);
        awaitW1("its clock is wrong", 0);
        calls.expect(503, cluster.node("w1"), "GET /health/ready");
        assertTrue(calls.expect(200, cluster.node("w1"), "GET /v1/diagnosis")
                .text()
                .contains("w1 avoids leading"));

        cluster.killDirectly("w3");
        sendToExpiringKeys(HttpMethod.PUT, "?ttl=1h", 200);
        fixture.log("w1 still votes.");
        cluster.run("start", "w3");

        cluster.clocks().orElseThrow().accept("w1", 0);
        awaitW1("", 1);
        calls.expect(200, cluster.node("w1"), "GET /health/ready");
    }

    private void survivesLostRows() {
        fixture.databases().awaitSettledRows();
        // The handovers have emptied the cache of w1, so it must read these keys from its database.
        fixture.databases().loseRows("w1");

        assertContains(trivet("scrub"), "Damaged rows on w1");
        // w1 has led only one partition, so the other leaders have told it of the rest.
        awaitW1("its database has had damage in 3 of", 0);
        assertContains(trivet("status"), "HEALTHY after repairs");
        assertContains(
                calls.expect(200, cluster.node("w2"), "GET /v1/diagnosis").text(), "Damaged rows on w1");
        fixture.databases()
                .awaitThreeReplicas(BulkKeys.PREFIX, fixture.bulkKeys().values());
        fixture.log("No key was lost: read %s.", fixture.bulkKeys().read());
    }

    private void scrubsDuringAFailover() {
        assertContains(failureOf("scrub", "--resolve"), "Nothing was changed. To carry out this plan, add --yes");
        cluster.killDirectly("w3");
        String result = failureOf("scrub");
        assertContains(result, "Scrubbed 3 of 3 partitions");
        assertContains(result, "replicas on w3");
        cluster.run("start", "w3");
    }

    private String trivet(String... arguments) {
        return Installation.CURRENT.trivet(cluster, "w2", arguments);
    }

    private String failureOf(String... arguments) {
        return assertThrows(AssertionError.class, () -> trivet(arguments)).getMessage();
    }

    private static void assertContains(String text, String part) {
        assertTrue(text.contains(part), text);
    }

    private void awaitW1(String impairment, int leaderships) {
        TimedWait.until(
                "waiting for the state of w1",
                TIMEOUT,
                () -> fixture.inspector().get("/v1/workers").getJsonArray("workers").stream()
                        .map(JsonObject.class::cast)
                        .filter(worker -> worker.getString("name").equals("w1"))
                        .filter(w1 -> !w1.getString("impairment", "").startsWith(impairment)
                                || w1.getInteger("leader_count", -1) != leaderships)
                        .map(JsonObject::encode)
                        .findAny());
        fixture.log("w1 leads %d partitions. %s", leaderships, impairment);
    }

    private void sendToExpiringKeys(HttpMethod method, String query, int status) {
        for (int i = 0; i < EXPIRING_KEYS; i++) {
            calls.expect(status, cluster.node("w1"), method + " /v1/kv/expiring" + i + query);
        }
    }
}
