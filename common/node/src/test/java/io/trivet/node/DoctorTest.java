package io.trivet.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.trivet.activity.ActivityRecorder;
import io.trivet.auth.User;
import io.trivet.core.data.Bytes;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.core.routing.RequestTimeline;
import io.trivet.core.upgrade.Release;
import io.trivet.doctor.Doctor;
import io.trivet.doctor.InventorySource;
import io.trivet.http.backend.FairShares;
import io.trivet.http.backend.FinishedRequest;
import io.trivet.membership.ClusterMapTracker;
import io.trivet.membership.InMemoryNode;
import io.trivet.memory.FairShare;
import io.trivet.telemetry.Metrics;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.Heartbeat;
import io.trivet.transport.message.NodeFacts;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.rpc.RpcEndpoint;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Runs the doctors of three workers in virtual time. The workers w0 and w1 share a server. */
final class DoctorTest {
    private final RpcClientFixture fixture = new RpcClientFixture();
    private final List<Doctor> doctors = new ArrayList<>();
    private final ClusterMapTracker maps = new ClusterMapTracker(Release.OWN);
    private final List<ActivityRecorder> recorders = new ArrayList<>();
    private int queries;

    DoctorTest() {
        maps.offer(fixture.map);
        for (int number = 0; number < 3; number++) {
            InMemoryNode node = fixture.workers.get(number);
            int index = number;
            RpcEndpoint endpoint = node.openEndpoint(
                    EventBusAddresses.MAIN_ENDPOINT,
                    (from, request) -> request instanceof RpcRequest.GetClock
                            ? Future.succeededFuture(
                                    new RpcResponse.Clock(node.scheduler().wallClockMillis()))
                            : doctors.get(index).answer(request));
            ClusterStateView cluster = new ClusterStateView(
                    node.nodeList(), maps, fixture.availability, "w" + number, Heartbeat.Role.WORKER);
            InventorySource inventory = new InventorySource(
                    new Metrics("w" + number), LimitRegistry.unread(), List.of(), () -> "file" + index / 2);
            FairShare unused = new FairShare(LimitRegistry.unread().open(LimitName.HTTP_WATCHERS, 1), () -> false);
            FairShares shares = new FairShares(unused, unused, unused);
            recorders.add(new ActivityRecorder(new Metrics("w" + number), node.scheduler()::wallClockMillis, shares));
            doctors.add(new Doctor(
                    endpoint,
                    node.scheduler(),
                    node.scheduler()::wallClockMillis,
                    node.nodeList(),
                    cluster,
                    address -> false,
                    inventory,
                    recorders.get(index)));
            doctors.get(index).includePostgres(() -> query("server" + index / 2));
        }
    }

    private Future<NodeFacts.Postgres> query(String server) {
        queries++;
        NodeFacts.Settings settings = new NodeFacts.Settings(List.of(), true, true, 100);
        return Future.succeededFuture(new NodeFacts.Postgres(server, "17.2", true, settings, 8, 0, Optional.empty()));
    }

    private Set<String> answeredWithin(long millis) {
        Future<JsonObject> diagnosis = doctors.get(0).diagnose(User.ANONYMOUS);
        fixture.network.advance(millis);
        assertTrue(diagnosis.succeeded());
        return diagnosis.result().getJsonObject("round_trip_micros").fieldNames();
    }

    @Test
    void aPausedNodeDelaysTheResultOnlyUntilItIsSilent() {
        assertEquals(Set.of("w0", "w1", "w2"), answeredWithin(50));
        fixture.network.advance(1_000);
        fixture.workers.get(2).freeze(60_000);
        assertEquals(Set.of("w0", "w1"), answeredWithin(2_200));
        fixture.network.advance(1_000);
        assertEquals(Set.of("w0", "w1"), answeredWithin(50));
    }

    @Test
    void comparesTheInventoriesOfAllNodes() {
        Future<JsonObject> found = doctors.get(0).diagnose(User.ANONYMOUS);
        fixture.network.advance(2_000);
        assertTrue(found.result().encode().contains("USERS_FILE differs: one version on w0, w1; one version on w2."));
    }

    @Test
    void warnsOfAFloodAtAnotherNode() {
        List<FinishedRequest.Key> keys = List.of(new FinishedRequest.Key(Bytes.utf8("hot"), false, 0));
        FinishedRequest.Timing timing =
                new FinishedRequest.Timing("GET", MultiMap.caseInsensitiveMultiMap(), 0, 0, RequestTimeline.NONE);
        for (int i = 0; i < 300; i++) {
            recorders
                    .get(1)
                    .record(new FinishedRequest("/kv", true, false, 200, "", "", keys, 1, 0, 1_000_000, timing));
        }
        fixture.network.advance(10_000);
        Future<JsonObject> found = doctors.get(0).diagnose(User.ANONYMOUS);
        fixture.network.advance(2_000);
        assertTrue(found.result().encode().contains("\"speed\",\"status\":\"warning\""));
    }

    @Test
    void manyRequestsShareOneMeasurement() {
        for (int i = 0; i < 90; i++) {
            doctors.get(i % 3).diagnose(User.ANONYMOUS);
            fixture.network.advance(10);
        }
        assertEquals(3, queries);
    }

    @Test
    void aWorkerWarnsOnceAboutASharedServer() {
        Logger logger = (Logger) LoggerFactory.getLogger("io.trivet.doctor");
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);
        for (int i = 0; i < 3; i++) {
            fixture.workers.get(0).nodeList().liveNodes().forEach(doctors.get(0)::warnIfServerIsShared);
            fixture.network.advance(2_000);
        }
        logger.detachAppender(log);
        assertEquals(1, log.list.size());
        assertTrue(log.list.get(0).getFormattedMessage().contains("shares its PostgreSQL server with w1."));
    }
}
