package io.trivet.system;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.trivet.client.TrivetClient;
import io.trivet.client.TrivetClientOptions;
import io.trivet.fixture.TestRun;
import io.trivet.fixture.Waits;
import io.trivet.local.tools.HttpAccess;
import io.trivet.support.LocalHttpClient;
import io.trivet.system.cluster.LocalTestCluster;
import io.trivet.system.cluster.LoopbackCut;
import io.trivet.system.cluster.NodeUnderTest;
import io.trivet.system.support.ProgressLog;
import io.trivet.system.support.TimedWait;
import io.trivet.system.upgrade.UnretriedCalls;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

/**
 * Cuts nodes off with the firewall until Hazelcast has evicted them. As soon as a majority can talk again, it must
 * serve transactions, lists, a held lock and an open watch.
 */
class ReconnectIT {
    private static final int NODES = Integer.getInteger("nodes", 3);
    private static final Duration OUTAGE = Duration.ofSeconds(TestRun.LONG ? 45 : 12);
    private static final Duration EVICTION = Duration.ofSeconds(8);
    private static final Duration LIMIT = Duration.ofSeconds(TestRun.LONG ? 5 : 10);

    private final Set<String> watched = ConcurrentHashMap.newKeySet();
    private ClusterFixture fixture;
    private LocalTestCluster cluster;
    private UnretriedCalls calls;
    private String lease;
    private int round;

    @Test
    void aMajorityServesAsSoonAsItsNodesReachEachOther() throws IOException {
        assumeTrue(LoopbackCut.isAvailable(), "The cuts need root and iptables.");
        try (ClusterFixture opened = new ClusterFixture(0, NODES, Path.of("target", "reconnect-logs"))) {
            fixture = opened;
            cluster = fixture.cluster();
            calls = new UnretriedCalls(fixture.loop().vertx(), HttpAccess.PLAIN);
            fixture.run(this::runCases);
        }
    }

    private void runCases() {
        fixture.start("Starting a new cluster in " + cluster.location());
        fixture.writeThroughEveryNode();
        List<NodeUnderTest> all = cluster.nodes();
        NodeUnderTest first = all.get(0);
        NodeUnderTest last = all.get(NODES - 1);
        lease = calls.expect(200, first, "POST /v1/locks/held?lease=10m").json().getString("lease_id");
        List<String> urls =
                all.stream().map(node -> "http://127.0.0.1:" + node.port()).toList();
        TrivetClient client = TrivetClient.create(fixture.loop().vertx(), new TrivetClientOptions().setAddresses(urls));
        client.watch("round")
                .await()
                .handler(event -> Optional.ofNullable(event.key()).ifPresent(watched::add));
        awaitServed("No fault", all);

        if (!TestRun.SHORT) {
            LoopbackCut.during(all, () -> TimedWait.sleep(OUTAGE));
            awaitServed("All links were down", all);
        }

        cluster.pause(List.of(last.name()));
        TimedWait.sleep(EVICTION);
        LoopbackCut.during(first, () -> {
            cluster.unpause(List.of(last.name()));
            awaitServed("One node resumes while another is cut off", all.subList(1, NODES));
        });
        awaitServed("That cut ends", all);

        LoopbackCut.during(last, () -> TimedWait.sleep(EVICTION));
        cluster.killDirectly(first.name());
        awaitServed("One node returns, and the next is killed", all.subList(1, NODES));

        client.close().await();
        cluster.run("start", first.name());
        fixture.log("No key was lost: read %s.", fixture.bulkKeys().read());
    }

    private void awaitServed(String situation, List<NodeUnderTest> nodes) {
        long startNanos = System.nanoTime();
        String key = "round" + round++;
        List<String> requests = List.of(
                "POST /v1/txn {'operations':[{'op':'increment','key':'" + key + "'},{'op':'increment','key':'sum'}]}",
                "GET /v1/kv?prefix=round",
                "PUT /v1/locks/held?lease_id=" + lease);
        TimedWait.untilPromptly(
                situation,
                LIMIT,
                () -> nodes.stream()
                        .flatMap(node -> requests.stream().map(request -> calls.send(node, request)))
                        .filter(response -> response.status() != 200)
                        .map(LocalHttpClient.Response::text)
                        .findFirst());
        double served = ProgressLog.secondsSince(startNanos);
        Waits.awaitInCluster(() -> watched.contains(key));
        fixture.log(
                "%s: served after %.1f s, and the watch after %.1f s.",
                situation, served, ProgressLog.secondsSince(startNanos));
    }
}
