package io.trivet.doctor;

import static io.trivet.doctor.CheckResult.Status.PROBLEM;
import static io.trivet.doctor.CheckResult.Status.WARNING;
import static io.trivet.doctor.CheckResult.list;

import io.trivet.api.ClusterVerdict;
import io.trivet.core.topology.DiskLevel;
import io.trivet.doctor.CheckResult.Finding;
import io.trivet.http.backend.NodeStatus;
import io.trivet.http.endpoint.ClusterEndpoints;
import io.trivet.transport.message.NodeInventory.Shared;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Checks expiry dates, backups, disks, and what should be the same on all nodes. It warns when the alerts do. */
record UpkeepChecks(Examination found) {
    private static final long NOTICE_SECONDS = 14 * 86_400;
    private static final long BACKUP_SECONDS = 26 * 3_600;
    private static final int LOW_DISK_PERCENT = 15;
    private static final long FULL_DISK_BYTES = 256 << 20;
    private static final int MAX_EXPIRIES = 20;

    private record Expiry(String subject, long second) {}

    CheckResult certificates() {
        List<Expiry> all = new ArrayList<>();
        found.inventories()
                .keySet()
                .forEach(node -> found.readings(node, InventorySource.CERTIFICATE)
                        .forEach(reading -> all.add(new Expiry(reading.subject() + " of " + node, reading.value()))));
        all.sort(Comparator.comparingLong(Expiry::second));
        String why = "New connections fail with an expired certificate.";
        String fix = "Renew the certificate. The node reloads its files without a restart.";
        return result(
                "certificates",
                all.isEmpty() ? "No certificate is in use." : describe(all.get(0)),
                due(all, PROBLEM, why, fix));
    }

    /** A token that expired long ago has no client anymore. */
    CheckResult tokens() {
        List<Expiry> all = found.readings(found.self(), InventorySource.TOKEN)
                .filter(reading -> reading.value() > found.nowSeconds() - NOTICE_SECONDS)
                .map(reading -> new Expiry(reading.subject(), reading.value()))
                .sorted(Comparator.comparingLong(Expiry::second))
                .toList();
        String why = "Requests with an expired token get 401.";
        String fix = "Create a token with \"trivet users token\", switch the clients to it, and revoke the old token.";
        return CheckResult.of(
                "tokens", all.isEmpty() ? "No token expires." : describe(all.get(0)), due(all, WARNING, why, fix));
    }

    private List<Finding> due(List<Expiry> sorted, CheckResult.Status ifExpired, String why, String fix) {
        return sorted.stream()
                .filter(expiry -> expiry.second < found.nowSeconds() + NOTICE_SECONDS)
                .limit(MAX_EXPIRIES)
                .map(due -> new Finding(due.second < found.nowSeconds() ? ifExpired : WARNING, describe(due), why, fix))
                .toList();
    }

    private String describe(Expiry expiry) {
        String verb = expiry.second < found.nowSeconds() ? " expired at " : " expires at ";
        return "The " + expiry.subject + verb + time(expiry.second) + ".";
    }

    private static Instant time(long second) {
        return Instant.ofEpochSecond(Math.clamp(second, 0, Instant.MAX.getEpochSecond()));
    }

    /** Up to three nodes hear of each backup, and a node forgets that backup when it restarts. */
    CheckResult backups() {
        long last = found.inventories().keySet().stream()
                .mapToLong(node -> found.reading(node, InventorySource.BACKUP))
                .max()
                .orElse(0);
        boolean restarted =
                found.inventories().values().stream().anyMatch(node -> node.uptimeMillis() < BACKUP_SECONDS * 1_000);
        if (last == 0 && (restarted || !gaps().isEmpty())) {
            return CheckResult.skipped(
                    "backups",
                    "No node has seen a backup since it started. If the cluster is new, run \"trivet backup\"."
                            + " Otherwise, check the age of your stored backups." + gaps());
        }
        String what = last == 0 ? "No backup is known." : "The last known backup ended at " + time(last) + ".";
        Finding old = new Finding(
                WARNING,
                restarted ? what + " A node that has restarted may have forgotten a newer one." : what,
                "Only a recent backup brings back deleted keys, or the keys of a lost cluster.",
                "Run \"trivet backup\" every day. If a timer should do that, read its log.");
        return result("backups", what, last < found.nowSeconds() - BACKUP_SECONDS ? List.of(old) : List.of());
    }

    CheckResult disks() {
        List<Finding> findings = new ArrayList<>();
        List<String> all = new ArrayList<>();
        List<NodeStatus> judged = found.nodes().stream()
                .filter(node -> judgedDisk(node).isPresent())
                .toList();

        for (String node : found.nodesWithDisk()) {
            long free = found.reading(node, InventorySource.DISK_FREE);
            long percent = 100 * free / found.reading(node, InventorySource.DISK_SIZE);
            all.add(percent + " % on " + node);
            // This early warning covers only the disks that the verdict does not mention yet.
            boolean isJudged =
                    judged.stream().anyMatch(worker -> worker.node().name().equals(node));
            if (!isJudged && percent < LOW_DISK_PERCENT) {
                findings.add(new Finding(
                        free < FULL_DISK_BYTES ? PROBLEM : WARNING,
                        "Only " + percent + " % of the disk of " + node + " is free (" + (free >> 20) + " MiB).",
                        "Writes fail when the disks are full.",
                        "Enlarge the disk, or delete other files. Never delete files of PostgreSQL."));
            }
        }
        judged.stream()
                .collect(Collectors.groupingBy(NodeStatus::disk, TreeMap::new, Collectors.toList()))
                .forEach((level, workers) -> findings.add(shortage(workers, level)));
        return all.isEmpty() && findings.isEmpty()
                ? CheckResult.skipped(
                        "disks", "No worker measures its disk. Set POSTGRES_DISK or POSTGRES_DISK_SIZE." + gaps())
                : result("disks", "Free space: " + list(all) + ".", findings);
    }

    static boolean isAboutDisk(ClusterVerdict.Finding judged) {
        return judged.kind().startsWith("disk");
    }

    private static Optional<ClusterVerdict.Finding> judgedDisk(NodeStatus node) {
        return ClusterEndpoints.findingsOf(node).stream()
                .filter(UpkeepChecks::isAboutDisk)
                .findAny();
    }

    private static Finding shortage(List<NodeStatus> workers, DiskLevel level) {
        String nodes = list(workers.stream().map(worker -> worker.node().name()).toList());
        String what = "The disk is " + (level == DiskLevel.LOW ? "nearly full" : level.label()) + " on " + nodes + ".";
        String fix = "Find the largest folders with 'trivet usage'. Delete keys or other files, or enlarge the disk."
                + " Small keys free space only after PURGE_AFTER. If deletes do not help, use 'trivet refill'."
                + " See docs/how-to/free-a-full-disk.md.";
        String why = switch (level) {
            case OK, LOW -> "The worker gets no further replicas.";
            case FULL -> "Writes that add data need a majority with room.";
            case EXHAUSTED -> "The worker misses new values, so stop no other worker.";
        };
        return new Finding(CheckResult.Status.of(judgedDisk(workers.get(0)).orElseThrow()), what, why, fix);
    }

    CheckResult configuration() {
        if (found.inventories().size() < 2) {
            return CheckResult.skipped("configuration", "There is no other node to compare with." + gaps());
        }
        Map<String, Map<String, Shared>> byName = new TreeMap<>();
        found.inventories().forEach((node, inventory) -> {
            for (Shared value : inventory.shared()) {
                byName.computeIfAbsent(value.name(), name -> new TreeMap<>()).put(node, value);
            }
        });
        List<Finding> findings = new ArrayList<>();
        byName.forEach((name, byNode) -> {
            List<String> variants = variants(byNode);
            if (variants.size() > 1) {
                findings.add(new Finding(
                        WARNING,
                        name + " differs: " + String.join("; ", variants) + ".",
                        "The nodes follow different rules, or admit different users or certificates.",
                        "Make it the same on all nodes. A setting needs a restart, but a file does not."));
            }
        });
        return result("configuration", "The shared settings and files are the same.", findings);
    }

    private static List<String> variants(Map<String, Shared> byNode) {
        Map<String, List<String>> groups = byNode.keySet().stream()
                .collect(Collectors.groupingBy(node -> byNode.get(node).fingerprint()));
        return groups.values().stream()
                .map(nodes -> {
                    String shown = byNode.get(nodes.get(0)).shown();
                    return (shown.isEmpty() ? "one version" : shown) + " on " + list(nodes);
                })
                .sorted()
                .toList();
    }

    private CheckResult result(String name, String ifHealthy, List<Finding> findings) {
        return CheckResult.of(name, ifHealthy + gaps(), findings);
    }

    private String gaps() {
        return Examination.describeGaps(found.nodes(), found.inventories().keySet());
    }
}
