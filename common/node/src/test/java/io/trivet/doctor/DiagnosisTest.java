package io.trivet.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.auth.User;
import io.trivet.core.consensus.protocol.DamageReport;
import io.trivet.core.data.Bytes;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.DiskLevel;
import io.trivet.core.topology.NodeHealth;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.PartitionHealth;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.core.upgrade.Release;
import io.trivet.fixture.FixedValues;
import io.trivet.http.backend.NodeStatus;
import io.trivet.transport.message.NodeFacts;
import io.trivet.transport.message.NodeFacts.Link;
import io.trivet.transport.message.NodeFacts.OpenTransaction;
import io.trivet.transport.message.NodeFacts.Postgres;
import io.trivet.transport.message.NodeFacts.Settings;
import io.trivet.transport.message.NodeInventory;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each test damages a healthy cluster. Partition p is on the workers p, p + 1 and p + 2, modulo 4, and w4 is empty. */
final class DiagnosisTest {
    private final Node c1 = new Node("c1", OptionalInt.empty());
    private final List<Node> w = IntStream.range(0, 5)
            .mapToObj(number -> new Node("w" + number, OptionalInt.of(number)))
            .toList();
    private WorkerSet mapVoters = WorkerSet.of(0, 1, 2);
    private boolean hasMap = true;
    private boolean hasUsers;
    private int replicas = 3;
    private String sites = "{\"state\": \"none\", \"links\": []}";

    private static final class Node {
        final String name;
        final OptionalInt number;
        final Map<String, Optional<Link>> links = new TreeMap<>();
        NodeHealth health = NodeHealth.UP;
        WorkerInfo.State state = WorkerInfo.State.ACTIVE;
        boolean answers = true;
        String zone = NodeStatus.Node.DEFAULT_ZONE;
        Release release = new Release("1.0.0", 1, 1);
        String database = NodeStatus.Stats.OK;
        String postgresError = "";
        String server;
        long clock;
        long mapVersion = 2;
        boolean tested = true;
        Settings settings = new Settings(List.of(), true, true, 100);
        int connections = 8;
        long bufferBytes = 128 << 20;
        long dataBytes;
        long checksumFailures;
        DamageReport damage = DamageReport.NONE;
        OpenTransaction transaction = new OpenTransaction("a short transaction", 59, 99_999);

        Node(String name, OptionalInt number) {
            this.name = name;
            this.number = number;
            this.server = name;
        }

        NodeStatus status() {
            return new NodeStatus(
                    new NodeStatus.Node(name, number, "", zone, release),
                    number.isPresent() ? NodeStatus.Role.WORKER : NodeStatus.Role.CONTROLLER,
                    health,
                    9_000,
                    new NodeStatus.Stats(database, 0, 0, 0, mapVersion, 0, 0, 0),
                    number.isEmpty(),
                    false,
                    "",
                    DiskLevel.OK,
                    damage);
        }

        NodeInventory inventory() {
            return new NodeInventory(
                    0,
                    List.of(
                            new NodeInventory.Reading(InventorySource.BUFFERS, "", bufferBytes),
                            new NodeInventory.Reading(InventorySource.DATA_SIZE, "", dataBytes)),
                    List.of());
        }

        NodeFacts facts(List<Node> answering) {
            List<Link> measured = answering.stream()
                    .filter(other -> other != this)
                    .flatMap(other -> links
                            .getOrDefault(
                                    other.name, Optional.of(new Link(other.name, 400, false, other.clock - clock)))
                            .stream())
                    .toList();
            Postgres postgres = new Postgres(
                    server, "17.2", tested, settings, connections, checksumFailures, Optional.of(transaction));
            boolean examined = number.isPresent() && postgresError.isEmpty();
            return new NodeFacts(measured, Optional.of(postgres).filter(any -> examined), postgresError);
        }
    }

    private ClusterMap map() {
        List<WorkerInfo> workers = w.stream()
                .map(node -> new WorkerInfo(
                        node.number.getAsInt(), UUID.randomUUID(), node.name, 1, 0, node.state, "", node.zone))
                .toList();
        List<ClusterMap.Assignment> partitions = IntStream.range(0, 4)
                .mapToObj(p ->
                        new ClusterMap.Assignment(PartitionConfig.of(0, WorkerSet.of(p, (p + 1) % 4, (p + 2) % 4)), p))
                .toList();
        return FixedValues.withClusterVersion(
                1,
                ClusterMap.initial(UUID.randomUUID(), replicas, workers, partitions, PartitionConfig.of(0, mapVoters)));
    }

    private ClusterMap mapWithUsers() {
        return map().nextVersion()
                .raiseClusterVersion(2)
                .users(Bytes.utf8("{}"))
                .build();
    }

    private Diagnosis diagnosis() {
        List<Node> all = Stream.concat(Stream.of(c1), w.stream()).toList();
        List<Node> answering = all.stream().filter(node -> node.answers).toList();
        Map<String, NodeFacts> facts = new TreeMap<>();
        answering.forEach(node -> facts.put(node.name, node.facts(answering)));
        Examination found = new Examination(
                "w0",
                all.stream().map(Node::status).toList(),
                Optional.of(new PartitionHealth(
                                hasUsers ? mapWithUsers() : map(), WorkerSet.empty(), WorkerSet.empty()))
                        .filter(any -> hasMap),
                Optional.of("c1"),
                facts,
                Optional.of(new JsonObject(sites)),
                answering.stream().collect(Collectors.toMap(node -> node.name, Node::inventory)),
                List.of(),
                Map.of(),
                List.of(),
                0);
        return new Diagnosis(found, User.ANONYMOUS);
    }

    /** Expects exactly these findings, each given by its beginning. */
    private void assertFinds(String... expected) {
        List<String> found = new ArrayList<>();
        diagnosis()
                .checks()
                .forEach(check -> check.findings()
                        .forEach(finding -> found.add(finding.status() + " " + check.name() + ": " + finding.what())));
        assertEquals(expected.length, found.size(), found::toString);
        for (int i = 0; i < expected.length; i++) {
            assertTrue(found.get(i).startsWith(expected[i]), found::toString);
        }
    }

    private String summary(String name) {
        return diagnosis().checks().stream()
                .filter(check -> check.name().equals(name))
                .findFirst()
                .orElseThrow()
                .summary();
    }

    @Test
    void aHealthyClusterHasNoFindings() {
        assertFinds();
        assertEquals("ok", diagnosis().toJson().getString("status"));
        assertEquals("5 workers and 1 controller answer.", summary("nodes"));
    }

    @Test
    void aPausedWorkerIsNotBlamedOnTheNetwork() {
        w.get(1).answers = false;
        assertFinds("PROBLEM nodes: w1 does not answer", "PROBLEM partitions: Replicas are missing for 3 of 4");
        assertEquals("problem", diagnosis().toJson().getString("status"));
        assertTrue(summary("postgres-settings").endsWith("Not checked: w1."));
    }

    @Test
    void aDownWorkerWithoutReplicasIsOnlyAWarning() {
        w.get(4).answers = false;
        w.get(4).health = NodeHealth.DOWN;
        assertFinds("WARNING nodes: w4 is down. Its last heartbeat came 9 s ago.");
        assertEquals("warning", diagnosis().toJson().getString("status"));
    }

    @Test
    void stoppedDatabasesCostTheQuorumAtOnce() {
        w.get(0).database = "refused";
        w.get(1).database = "slow";
        w.get(2).postgresError = "timed out";
        w.get(3).database = NodeStatus.Stats.LEAVING;
        assertFinds(
                "WARNING nodes: w3 is shutting down.",
                "PROBLEM databases: w0 cannot use its database: refused.",
                "PROBLEM databases: w1 cannot use its database: slow.",
                "WARNING databases: w2 could not examine its PostgreSQL server: timed out.",
                "PROBLEM partitions: A quorum is missing for 2 of 4 partitions and the cluster map.",
                "PROBLEM partitions: Replicas are missing for 2 of 4");
    }

    @Test
    void pointsToTheRecoveryOnlyWithoutAQuorum() {
        w.get(1).answers = false;
        String advice = diagnosis().toJson().encode();
        assertTrue(advice.contains("trivet remove w1") && !advice.contains("recover"), advice);
        w.get(2).answers = false;
        c1.answers = false;
        advice = diagnosis().toJson().encode();
        assertTrue(advice.contains("recover.md") && !advice.matches(".*(trivet remove|still served).*"), advice);
    }

    @Test
    void aSilentControllerIsNotActive() {
        c1.answers = false;
        assertFinds("WARNING nodes: c1 does not answer", "PROBLEM controller: No controller is active.");
    }

    @Test
    void remindsOfAnUpgradeThatIsNotFinalized() {
        Stream.concat(Stream.of(c1), w.stream()).forEach(node -> node.release = new Release("1.1.0", 1, 2));
        assertFinds("WARNING versions: The last upgrade is not finalized.");
    }

    @Test
    void aNodeWithoutAMapStillChecksTheRest() {
        hasMap = false;
        w.get(2).release = new Release("1.1.0", 1, 2);
        assertFinds(
                "PROBLEM partitions: w0 has not joined a cluster.",
                "WARNING versions: The nodes run different versions of Trivet: 1.0.0 on c1, w0, w1, w3, w4; 1.1.0");
    }

    @Test
    void findsTooFewWorkersOrReplicas() {
        w.subList(2, 5).forEach(node -> node.state = WorkerInfo.State.DRAINING);
        assertFinds("PROBLEM partitions: The cluster has 2 active workers for 3 replicas.");
        replicas = 2;
        assertFinds("WARNING partitions: Each partition has only 2 replicas.");
    }

    @Test
    void judgesEachDirectionOfTheNetwork() {
        w.get(1).links.put("w2", Optional.empty());
        w.get(3).links.put("c1", Optional.of(new Link("c1", 900, true, 0)));
        c1.links.put("w4", Optional.of(new Link("w4", 80_000, false, 0)));
        assertFinds(
                "PROBLEM network: Requests get no answer from w1 to w2.",
                "WARNING network: Messages need a third node as a relay from w3 to c1.",
                "WARNING network: Round trips are slow from c1 to w4 (80.0 ms).");
    }

    @Test
    void blamesTheClockThatDiffersFromMostOthers() {
        w.get(0).clock = -5_000;
        w.get(2).clock = 700;
        w.get(3).clock = 400;
        assertFinds(
                "PROBLEM clocks: The clock of w0 is 5.0 s behind", "WARNING clocks: The clock of w2 is 0.7 s ahead");
    }

    @Test
    void aSlowRoundTripIsNotAWrongClock() {
        w.get(0).links.put("w1", Optional.of(new Link("w1", 900_000, false, 600)));
        assertFinds("WARNING network: Round trips are slow");
    }

    @Test
    void aLongRoundTripBetweenZonesIsNormal() {
        w.forEach(node -> node.zone = "region-" + node.name);
        w.get(0).links.put("w1", Optional.of(new Link("w1", 150_000, false, 0)));
        assertFinds();
    }

    @Test
    void findsZonesThatHoldAMajority() {
        w.forEach(node -> node.zone = "rack-" + node.name);
        assertFinds();
        w.get(1).zone = "rack-w0";
        w.get(4).zone = NodeStatus.Node.DEFAULT_ZONE;
        assertFinds(
                "WARNING zones: ZONE is not set on w4",
                "WARNING zones: The zone rack-w0 holds a majority of the replicas of 2 of 4 partitions.");
    }

    @Test
    void findsAZoneThatHoldsAMajorityOfTheMapVoters() {
        w.forEach(node -> node.zone = "rack-" + node.name);
        w.get(4).zone = "rack-w0";
        mapVoters = WorkerSet.of(0, 1, 4);
        assertFinds("WARNING zones: The zone rack-w0 holds a majority of the map voters.");
    }

    @Test
    void zonesAreNotFineIfThereIsOnlyOneOrNone() {
        assertEquals(
                CheckResult.Status.SKIPPED,
                new ReplicaChecks(diagnosis().found()).zones().status());
        w.forEach(node -> node.zone = "rack");
        assertFinds("WARNING zones: All workers are in the zone rack.");
    }

    @Test
    void aSharedServerIsAProblemIfItHoldsAMajority() {
        w.get(1).server = "w0";
        w.get(4).server = "w3";
        assertFinds(
                "PROBLEM shared-servers: The workers w0, w1 share", "WARNING shared-servers: The workers w3, w4 share");
    }

    @Test
    void judgesThePlanAndEachLink() {
        sites = """
                {"state": "waiting", "reason": "The site us has no plan yet.", "links": [
                 {"site": "ap", "state": "catching-up", "lag_ms": 61000},
                 {"site": "sa", "state": "catching-up", "lag_ms": 59000},
                 {"site": "us", "state": "down", "lag_ms": 4000, "error": "refused"}]}""";
        assertFinds(
                "PROBLEM sites: The link from the site us is down: refused",
                "WARNING sites: The applied plan is not in effect: The site us has no plan yet.",
                "WARNING sites: The link from the site ap is 61 s behind.");
        sites = """
                {"state": "active", "reason": "This cluster was recovered.", "links": []}""";
        assertFinds("WARNING sites: The sites cannot confirm their plan: This cluster was recovered.");
        sites = """
                {"state": "active", "reason": "refused", "links": [
                 {"site": "us", "state": "down", "lag_ms": 4000, "error": "refused"}]}""";
        assertFinds("PROBLEM sites: The link from the site us is down");
    }

    @Test
    void findsDefaultBuffersWithMuchData() {
        w.get(0).dataBytes = 1 << 30;
        w.get(1).dataBytes = 1 << 30;
        w.get(1).bufferBytes = 200 << 20;
        assertFinds("WARNING postgres-settings: The data has outgrown PostgreSQL's default buffers on w0.");
    }

    @Test
    void judgesPostgres() {
        w.get(0).tested = false;
        w.get(1).settings = new Settings(List.of("fsync is off"), false, false, 100);
        w.get(2).connections = 90;
        w.get(3).checksumFailures = 1;
        w.get(3).transaction = new OpenTransaction("a dump", 60, 1);
        w.get(4).transaction = new OpenTransaction("a slot", 0, 100_000);
        assertFinds(
                "WARNING postgres-versions: PostgreSQL on w0 is newer",
                "PROBLEM postgres-settings: fsync is off on w1.",
                "WARNING postgres-settings: Autovacuum is off on w1.",
                "WARNING postgres-settings: PostgreSQL has few free connections left on w2.",
                "PROBLEM postgres-checksums: PostgreSQL has found damaged pages on w3.",
                "WARNING postgres-checksums: Data checksums are off on w1.",
                "WARNING long-transactions: On w3, a dump has been open for 60 s and 1 commit.",
                "WARNING long-transactions: On w4, a slot has been open for 100000 commits.");
    }

    @Test
    void aNodeLacksTheLatestUsers() {
        w.get(1).mapVersion = 1;
        assertFinds();
        hasUsers = true;
        assertFinds("WARNING users: w1 has not confirmed");
    }

    @Test
    void damageIsAProblemUnlessItIsRepaired() {
        w.get(0).damage = new DamageReport(3, 0, 0, false);
        w.get(1).damage = new DamageReport(3, 2, 0, false);
        w.get(2).damage = new DamageReport(0, 0, 1, false);
        assertFinds(
                "PROBLEM databases: Damaged rows on w1 in the last day: 3, of which 2 cannot",
                "PROBLEM databases: Keys in doubt that w2 leads: 1.",
                "WARNING databases: Damaged rows on w0");
    }

    @Test
    void aDatabaseThatIsSetAsideIsAWarning() {
        w.get(0).damage = new DamageReport(0, 0, 0, true);
        assertFinds("WARNING databases: w0 has set its damaged database aside");
    }
}
