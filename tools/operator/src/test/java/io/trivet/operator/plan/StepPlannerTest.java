package io.trivet.operator.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.ClusterVerdict;
import io.trivet.operator.manifest.TestResources;
import io.trivet.operator.plan.WorkerPod.Leaving;
import io.trivet.operator.plan.WorkerPod.State;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each line is a cluster of healthy workers with some differences. "p3=outdated+NOT_READY" describes the pod with the
 * ordinal 3, and "w3=draining+empty" the worker in the cluster map. "old1" is a lost database of worker 1.
 */
final class StepPlannerTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            nothing to do                       | 4 | 4 |                                                  | NONE
            grow at once                        | 6 | 4 | p1=NOT_READY                                     | GROW 6
            grow without an answer              | 5 | 4 | silent                                           | GROW 5
            start a worker that the map needs   | 4 | 4 | w4=down                                          | GROW 5
            drain first                         | 4 | 5 |                                                  | DRAIN 4
            drain all surplus workers together  | 4 | 6 | w4=draining                                      | DRAIN 5
            wait for the drain                  | 4 | 5 | w4=draining                                      | WAIT
            wait for the map vote               | 4 | 5 | w4=draining+empty+voter                          | WAIT
            move the clients                    | 4 | 5 | w4=draining+empty                                | LEAVE 4
            give the clients time               | 4 | 5 | w4=draining+empty p4=FOR_REMOVAL+NOT_READY+young | WAIT
            remove                              | 4 | 5 | w4=draining+empty p4=FOR_REMOVAL+NOT_READY       | REMOVE 4
            delete the disk last                | 4 | 5 | w4=none p4=FOR_REMOVAL+HALTED                    | SHRINK 4
            finish a removal before growing     | 6 | 5 | w4=none p4=FOR_REMOVAL+HALTED                    | SHRINK 4
            even without an answer              | 6 | 5 | silent p4=FOR_REMOVAL+HALTED                     | WAIT
            a starting worker was not removed   | 5 | 5 | w4=none p4=FOR_REMOVAL+NOT_READY                 | WAIT
            drop a pod that never joined        | 4 | 5 | w4=none p4=NOT_RUNNING                           | SHRINK 4
            keep a disk without an answer       | 4 | 5 | silent p4=FOR_REMOVAL+HALTED                     | WAIT
            keep a disk by an old map           | 4 | 5 | stale w4=none                                    | WAIT
            keep a disk that may be needed      | 4 | 5 | missing w4=none p4=NOT_READY                     | WAIT
            keep the disk of a worker that is down | 4 | 5 | w4=draining+down p4=NOT_RUNNING               | WAIT
            reverse a drain                     | 5 | 5 | w4=draining                                      | UNDRAIN 4
            reverse a drain after the leave     | 5 | 5 | w4=draining+empty p4=FOR_REMOVAL+NOT_READY       | UNDRAIN 4
            then restart the worker that left   | 5 | 5 | p4=FOR_REMOVAL+NOT_READY+young                   | RESTART 4
            never update a worker that goes     | 4 | 5 | w4=draining p4=outdated+NOT_READY                | WAIT
            lower the factor before a drain     | 3 | 5 | factor=5 p4=outdated                             | RESTART 4
            restart the highest                 | 4 | 4 | p1=outdated p2=outdated                          | RESTART 2
            controllers first                   | 4 | 4 | p3=outdated controllers                          | WAIT
            a wrong image stops the rollout     | 4 | 4 | p2=outdated p3=NOT_RUNNING                       | WAIT
            a corrected image unblocks it       | 4 | 4 | p3=outdated+NOT_RUNNING+young w3=down missing    | RESTART 3
            so does a corrected host            | 4 | 4 | p3=outdated+NOT_READY silent                     | RESTART 3
            a wrong image spreads to no pod     | 4 | 4 | p3=outdated+NOT_READY fails                      | WAIT
            a short stall is not a wrong spec   | 4 | 4 | p3=outdated+NOT_READY+young                      | WAIT
            never restart a halted node         | 4 | 4 | p3=outdated+HALTED w3=down                       | WAIT
            let the last restart settle         | 4 | 4 | p2=outdated p3=young                             | WAIT
            no restart beside a sick worker     | 4 | 4 | p2=outdated w0=down                              | WAIT
            no restart with missing replicas    | 4 | 4 | p2=outdated missing                              | WAIT
            an exhausted worker restarts first  | 4 | 4 | p1=outdated p2=outdated exhausted=1 missing      | RESTART 1
            even before a deleted claim         | 4 | 4 | p1=outdated p2=claim exhausted=1 missing         | RESTART 1
            replace an exhausted disk           | 4 | 4 | p1=claim exhausted=1 missing                     | RESTART 1
            no restart beside an exhausted one  | 4 | 4 | p2=outdated exhausted=1 missing                  | WAIT
            exhausted workers restart in turn   | 4 | 4 | p0=outdated p1=outdated exhausted=01 missing     | RESTART 1
            an unready pod is not asked to leave | 4 | 4 | p1=claim+NOT_READY exhausted=1 missing           | WAIT
            not even exhausted beside a sick one| 4 | 4 | p1=outdated exhausted=1 w0=down missing          | WAIT
            no restart during moves             | 4 | 4 | p2=outdated moving                               | WAIT
            no restart without an answer        | 4 | 4 | p2=outdated silent                               | WAIT
            finalize after the trial            | 4 | 4 | upgraded                                         | FINALIZE
            a restart prolongs the trial        | 4 | 4 | upgraded p2=young                                | NONE
            leave the finalization to the user  | 4 | 4 | upgraded after=never                             | NONE
            a trial of days                     | 4 | 4 | upgraded after=7d                                | NONE
            never finalize during a rollback    | 4 | 4 | upgraded controllers                             | WAIT
            replace a deleted claim             | 4 | 4 | p1=claim                                         | RESTART 1
            replace the disk of a halted node   | 4 | 4 | p1=claim+HALTED w1=down missing controllers      | RESTART 1
            never a disk that a quorum needs    | 4 | 4 | p1=claim+outdated+NOT_RUNNING w1=down outage     | WAIT
            never a disk without an answer      | 4 | 4 | p1=claim+outdated+NOT_RUNNING silent             | WAIT
            one disk at a time                  | 4 | 4 | p2=claim+HALTED w2=down old1=down                | WAIT
            replace a damaged disk              | 4 | 4 | p1=claim damaged=1                               | RESTART 1
            never the disk beside a damaged one | 4 | 4 | p1=claim damaged=2                               | WAIT
            a restart keeps its disk            | 4 | 4 | p1=outdated damaged=2                            | RESTART 1
            """)
    void choosesOneSafeStep(String title, int count, int pods, String differences, String expected) {
        Map<String, String> facts = parse(differences);
        ObservedCluster seen = observe(pods, facts);

        Step step = StepPlanner.next(
                TestResources.demo("{workers: {count: %d}, finalizeUpgradeAfter: %s}"
                        .formatted(count, facts.getOrDefault("after", "1m"))),
                seen);

        assertEquals(expected, step.action() + (expected.contains(" ") ? " " + step.target() : ""), step.message());
        assertTrue(!List.of(Step.Action.SHRINK, Step.Action.REMOVE)
                .contains(step.keepingDisks().action()));
        assertEquals(Step.PAUSED, StepPlanner.next(TestResources.demo("{paused: true}"), seen));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            all is well                      |                              | true  | false
            balancing costs no replica       | moving                       | true  | false
            a worker is being refilled       | old1=down missing            | false | false
            a lost database is a map voter   | old1=down+empty+voter        | false | false
            a worker is damaged              | damaged=1                    | false | false
            the refill has ended             | old1=down+empty              | true  | false
            a pod may return with no data    | p1=ABSENT                    | false | true
            two workers are not ready        | p1=NOT_READY p2=NOT_READY    | false | false
            a quorum needs the unready one   | p1=NOT_READY outage          | false | false
            nothing is known                 | silent                       | false | false
            """)
    void allowsOnlyEvictionsThatCostNoQuorum(String title, String differences, boolean ready, boolean unready) {
        EvictionPolicy policy = EvictionPolicy.of(observe(4, parse(differences)));
        assertEquals(List.of(ready, unready), List.of(policy.objection().isEmpty(), policy.unreadyMayGo()));
    }

    @Test
    void anIncompleteStatusIsNotTakenForAnEmptyCluster() {
        assertThrows(IllegalArgumentException.class, () -> ClusterReport.of(Map.of("nodes", List.of())));
    }

    @Test
    void theReplicasOfAStartingWorkerCountAsMissing() {
        ClusterReport report = ClusterReport.of(new JsonObject("""
                {"cluster_id": "c", "map_version": 7, "partitions": 8, "replicas": 1,
                 "progress": {"moving": 0, "under_replicated": 0, "unavailable": 0},
                 "nodes": [
                   {"name": "a", "status": "UP", "version": "1", "map_version": 7, "number": 0, "database": "ok",
                    "membership": "active", "replicas": 5, "map_voter": true},
                   {"name": "b", "status": "UP", "version": "2", "map_version": 8}]}
                """).getMap());
        assertEquals(3, report.verdict().underReplicated());
        assertFalse(report.current());
        assertEquals("1,2", report.releases());
        assertFalse(report.finalizable());
    }

    private static Map<String, String> parse(String differences) {
        Map<String, String> facts = new HashMap<>();
        for (String difference : Objects.requireNonNullElse(differences, "").split(" ")) {
            facts.put(difference.replaceFirst("=.*", ""), difference.replaceFirst(".*=", ""));
        }
        return facts;
    }

    private static ObservedCluster observe(int pods, Map<String, String> facts) {
        return new ObservedCluster(
                IntStream.range(0, pods)
                        .mapToObj(ordinal -> pod(ordinal, facts.getOrDefault("p" + ordinal, "")))
                        .toList(),
                facts.containsKey("silent") ? Optional.empty() : Optional.of(report(pods, facts)),
                "",
                Optional.ofNullable(facts.get("controllers")),
                facts.containsKey("fails"));
    }

    private static WorkerPod pod(int ordinal, String text) {
        List<String> facts = List.of(text.split("\\+"));
        return new WorkerPod(
                "demo-worker-" + ordinal,
                ordinal,
                Stream.of(State.values())
                        .filter(state -> facts.contains(state.name()))
                        .findFirst()
                        .orElse(State.READY),
                Duration.ofSeconds(facts.contains("young") ? 1 : 60),
                facts.contains("outdated"),
                facts.contains("FOR_REMOVAL") ? Leaving.FOR_REMOVAL : Leaving.NO,
                facts.contains("claim"),
                "");
    }

    private static ClusterReport report(int pods, Map<String, String> facts) {
        List<ClusterReport.Worker> workers = new ArrayList<>();
        if (facts.containsKey("old1")) {
            workers.add(worker(1, -1, facts.get("old1")));
        }
        for (int ordinal = 0; ordinal < pods || facts.containsKey("w" + ordinal); ordinal++) {
            String text = facts.getOrDefault("w" + ordinal, "");
            if (!text.equals("none")) {
                workers.add(worker(ordinal, ordinal, text));
            }
        }
        return new ClusterReport(
                "id",
                !facts.containsKey("stale"),
                workers,
                Integer.parseInt(facts.getOrDefault("factor", "3")),
                facts.containsKey("moving") ? 1 : 0,
                verdict(workers, facts),
                0,
                Optional.ofNullable(facts.get("outage")),
                "1",
                facts.containsKey("upgraded"));
    }

    private static ClusterVerdict verdict(List<ClusterReport.Worker> workers, Map<String, String> facts) {
        List<Map<String, Object>> nodes = workers.stream()
                .map(worker -> Map.<String, Object>of(
                        "name", worker.name(),
                        "status", worker.healthy() ? "UP" : "DOWN",
                        "replicas", worker.replicas(),
                        "map_voter", worker.mapVoter(),
                        "disk",
                                facts.getOrDefault("exhausted", "").contains("" + worker.number())
                                        ? "exhausted"
                                        : "low",
                        "damage",
                                Map.of(
                                        "unrepairable_rows",
                                        worker.name().endsWith("-" + facts.get("damaged")) ? 1 : 0)))
                .toList();
        Map<String, Integer> progress = Map.of("under_replicated", facts.containsKey("missing") ? 1 : 0);
        return ClusterVerdict.of(Map.of("progress", progress, "nodes", nodes));
    }

    private static ClusterReport.Worker worker(int ordinal, int number, String facts) {
        return new ClusterReport.Worker(
                "demo-worker-" + ordinal,
                number,
                "default",
                !facts.contains("down"),
                facts.contains("draining"),
                facts.contains("empty") ? 0 : 9,
                facts.contains("voter"));
    }
}
