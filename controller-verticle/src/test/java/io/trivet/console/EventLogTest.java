package io.trivet.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.planning.RebalanceProgress;
import io.trivet.http.backend.NodeStatus;
import io.trivet.http.backend.NodeStatus.Node;
import io.trivet.http.backend.NodeStatus.Role;
import io.trivet.http.backend.NodeStatus.Stats;
import io.trivet.membership.NodeHealth;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What is told of a cluster of two workers, each of which should lead two of four partitions. */
final class EventLogTest {
    private static final List<Integer> PRIMARIES = List.of(1, 1, 2, 2);

    private final EventLog chronicle = new EventLog(() -> 0);
    private final Map<String, NodeStatus> nodes = new LinkedHashMap<>();
    private final Map<String, Integer> draining = new LinkedHashMap<>();
    private long now = 10_000;

    EventLogTest() {
        worker(1, NodeHealth.UP, 0, Stats.OK);
        worker(2, NodeHealth.UP, 0, Stats.OK);
    }

    private void worker(int number, NodeHealth health, long silence, String store) {
        worker("w" + number, OptionalInt.of(number), health, silence, store);
    }

    private void worker(String name, OptionalInt number, NodeHealth health, long silence, String store) {
        Stats vitals = new Stats(store, 900, 0, 0, 1, 0, 0, 0);
        nodes.put(name, new NodeStatus(new Node(name, number, "", "", ""), Role.WORKER, health, silence, vitals));
    }

    private void look(RebalanceProgress progress, int... leaders) {
        now += 250;
        chronicle.update(new ClusterSnapshot(
                now,
                Map.copyOf(nodes),
                IntStream.of(leaders)
                        .mapToObj(leader -> leader == 0 ? OptionalInt.empty() : OptionalInt.of(leader))
                        .toList(),
                PRIMARIES,
                Map.copyOf(draining),
                progress,
                Optional.of("c1")));
    }

    private void look(int... leaders) {
        look(RebalanceProgress.DONE, leaders);
    }

    private List<String> told() {
        return chronicle.toJson().stream()
                .map(event -> ((JsonObject) event).getString("text"))
                .toList();
    }

    @Test
    void beginsWhenEveryPartitionIsLed() {
        look(1, 1, 2, 0);
        assertEquals(List.of(), told());
        look(1, 1, 2, 2);
        assertEquals(List.of("The cluster serves: 4 partitions on 2 workers."), told());
    }

    @Test
    void tellsOfASilentWorkerWhenTheLastOfItsPartitionsWasTakenOver() {
        look(1, 1, 2, 2);
        worker(2, NodeHealth.UP, 500, Stats.OK);
        look(1, 1, 1, 2);
        worker(2, NodeHealth.SUSPECT, 2_000, Stats.OK);
        look(1, 1, 1, 0);
        assertEquals(1, told().size());
        worker(2, NodeHealth.SUSPECT, 2_250, Stats.OK);
        look(1, 1, 1, 1);
        assertEquals(
                "w2 stopped answering; the first of its 2 partitions was taken over within 2.0 s, the last within 2.2"
                        + " s; nothing was lost.",
                told().get(1));
    }

    @Test
    void saysHowFarItIsWhenNobodyTakesOver() {
        look(1, 1, 2, 2);
        worker(2, NodeHealth.DOWN, 9_000, Stats.OK);
        look(new RebalanceProgress(0, 0, 0, 1), 1, 1, 1, 0);
        assertEquals("w2 stopped answering; 1 of its 2 partitions have been taken over so far.", told().get(2));
    }

    @Test
    void tellsOfAReturnAndOfLeadershipsThatComeHome() {
        look(1, 1, 2, 2);
        worker(2, NodeHealth.SUSPECT, 2_000, Stats.OK);
        look(1, 1, 1, 1);
        worker(2, NodeHealth.UP, 0, Stats.OK);
        look(1, 1, 1, 1);
        look(1, 1, 2, 2);
        assertEquals(
                List.of("w2 answers again, after 2.2 s.", "w2 leads its 2 partitions again."), told().subList(2, 4));
    }

    @Test
    void tellsOfADatabaseThatFallsSilentAndNotOfOneThatOnlyStarts() {
        look(1, 1, 2, 2);
        worker(3, NodeHealth.UP, 0, "starting");
        look(1, 1, 2, 2);
        worker(3, NodeHealth.UP, 0, Stats.OK);
        worker(2, NodeHealth.UP, 0, "PostgreSQL is away");
        look(1, 1, 2, 2);
        worker(2, NodeHealth.UP, 0, Stats.OK);
        look(1, 1, 2, 2);
        assertEquals(
                List.of(
                        "w3 has joined the cluster.",
                        "The database of w2 does not answer; others lead its partitions meanwhile.",
                        "The database of w2 answers again."),
                told().subList(1, 4));
    }

    @Test
    void aWorkerThatEndsOrIsStartedAgainHasNotLostItsDatabase() {
        look(1, 1, 2, 2);
        worker(1, NodeHealth.UP, 0, Stats.LEAVING);
        worker("w2", OptionalInt.empty(), NodeHealth.UP, 0, "it waits for others to vouch for its database");
        look(1, 1, 2, 2);
        assertEquals(1, told().size());
    }

    @Test
    void tellsOfAWorkerThatIsDrained() {
        look(1, 1, 2, 2);
        draining.put("w2", 3);
        look(1, 1, 2, 2);
        draining.put("w2", 1);
        look(1, 1, 1, 1);
        draining.put("w2", 0);
        look(1, 1, 1, 1);
        draining.clear();
        look(1, 1, 1, 1);
        assertEquals(
                List.of(
                        "w2 is being drained: what it holds moves to others.",
                        "w2 is drained: it holds nothing any more.",
                        "w2 is drained no longer: it may hold something again."),
                told().subList(1, 4));
    }

    @Test
    void tellsOfCopiesThatAreMadeAnew() {
        look(1, 1, 2, 2);
        look(new RebalanceProgress(0, 2, 2, 0), 1, 1, 2, 2);
        look(new RebalanceProgress(1, 0, 1, 0), 1, 1, 2, 2);
        look(1, 1, 2, 2);
        assertEquals(
                List.of(
                        "2 partitions miss a copy, and are given another.",
                        "Every partition has all its copies again."),
                told().subList(1, 3));
    }
}
