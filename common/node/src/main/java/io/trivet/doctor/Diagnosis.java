package io.trivet.doctor;

import io.trivet.auth.User;
import io.trivet.core.data.Bytes;
import io.trivet.doctor.CheckResult.Status;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;

/** Runs all checks. The result depends only on the examination, and on what the reader may see. */
record Diagnosis(Examination found, User reader) {
    List<CheckResult> checks() {
        NodeChecks nodes = new NodeChecks(found);
        NetworkChecks network = new NetworkChecks(found);
        ReplicaChecks replicas = new ReplicaChecks(found);
        PostgresChecks postgres = new PostgresChecks(found);
        UpkeepChecks upkeep = new UpkeepChecks(found);
        boolean readsAllKeys = reader.read().covers(Bytes.EMPTY);
        return List.of(
                nodes.nodes(),
                nodes.databases(),
                nodes.controller(),
                replicas.partitions(),
                new LimitCheck(found).limits(),
                network.network(),
                network.clocks(),
                nodes.speed(reader),
                nodes.versions(),
                upkeep.configuration(),
                upkeep.certificates(),
                upkeep.tokens(),
                upkeep.backups(),
                upkeep.disks(),
                replicas.zones(),
                replicas.sharedServers(),
                postgres.versions(),
                postgres.settings(),
                postgres.checksums(),
                postgres.longTransactions(),
                new GroupCheck(found, readsAllKeys).groups(),
                new QuotaCheck(found.quotas(), readsAllKeys).quotas(),
                new UsersCheck(found).users(),
                new SiteCheck(found).sites());
    }

    JsonObject toJson() {
        List<CheckResult> checks = checks();
        Status worst = checks.stream()
                .map(CheckResult::status)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        return new JsonObject()
                .put("status", worst.json())
                .put("answered_by", found.self())
                .put(
                        "checks",
                        new JsonArray(checks.stream().map(CheckResult::toJson).toList()))
                .put("round_trip_micros", roundTrips())
                .put("disks", disks());
    }

    private JsonObject disks() {
        JsonObject byNode = new JsonObject();
        for (String node : found.nodesWithDisk()) {
            long free = found.reading(node, InventorySource.DISK_FREE);
            long size = found.reading(node, InventorySource.DISK_SIZE);
            byNode.put(node, JsonObject.of("free_bytes", free, "size_bytes", size));
        }
        return byNode;
    }

    private JsonObject roundTrips() {
        JsonObject bySender = new JsonObject();
        found.facts().forEach((sender, facts) -> {
            JsonObject byReceiver = new JsonObject();
            facts.links().forEach(link -> byReceiver.put(link.to(), link.roundTripMicros()));
            bySender.put(sender, byReceiver);
        });
        return bySender;
    }
}
