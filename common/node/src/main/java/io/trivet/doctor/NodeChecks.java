package io.trivet.doctor;

import static io.trivet.api.impl.Plurals.count;
import static io.trivet.doctor.CheckResult.Status.PROBLEM;
import static io.trivet.doctor.CheckResult.Status.WARNING;
import static io.trivet.doctor.CheckResult.list;

import io.trivet.api.ClusterVerdict;
import io.trivet.auth.User;
import io.trivet.core.consensus.protocol.DamageReport;
import io.trivet.core.topology.NodeHealth;
import io.trivet.core.upgrade.Release;
import io.trivet.doctor.CheckResult.Finding;
import io.trivet.doctor.CheckResult.Status;
import io.trivet.http.backend.NodeStatus;
import io.trivet.http.endpoint.ClusterEndpoints;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that all nodes and their databases are up, that a controller is active, and that the versions match. */
record NodeChecks(Examination found) {
    private static final int MANY_CRASHES = 3;

    CheckResult nodes() {
        if (isAlone()) {
            return CheckResult.skipped("nodes", found.self() + " knows no other node.");
        }
        List<Finding> findings = new ArrayList<>();
        for (NodeStatus node : found.nodes()) {
            if (!found.hasAnswered(node)) {
                findings.add(silent(node));
            } else if (node.isLeaving()) {
                findings.add(new Finding(
                        WARNING,
                        node.node().name() + " is shutting down.",
                        "It still stores any replicas, but it has handed over its other duties and is not ready.",
                        "Restart it."));
            } else {
                ClusterEndpoints.findingsOf(node).stream()
                        .filter(judged -> !judged.isDamage() && !UpkeepChecks.isAboutDisk(judged))
                        .forEach(judged -> findings.add(explain(judged)));
            }
        }
        int workers = found.workers().size();
        int controllers = found.nodes().size() - workers;
        long both = found.workers().stream().filter(NodeStatus::runsController).count();
        String all = count(workers, "worker") + (controllers == 0 ? "" : " and " + count(controllers, "controller"));
        String roles = both == 0
                ? ""
                : " A controller runs in " + (both == workers ? "each worker." : count(both, "worker") + ".");
        return CheckResult.of("nodes", all + (found.nodes().size() == 1 ? " answers." : " answer.") + roles, findings);
    }

    /** Also shows the kinds of findings that have no check of their own. */
    private static Finding explain(ClusterVerdict.Finding judged) {
        String effect = judged.kind().equals("impairment")
                ? "It still stores its replicas, and leads if no other worker can."
                : "The node may stop serving.";
        return new Finding(Status.of(judged), judged.node() + " " + judged.summary() + ".", effect, judged.detail());
    }

    /** Such a node knows nothing about the cluster, which may be healthy. */
    private boolean isAlone() {
        return found.partitions().isEmpty() && found.nodes().size() == 1;
    }

    private Finding silent(NodeStatus node) {
        String name = node.node().name();
        String what = name + describeSilence(node);
        String look = "Check that " + name + " runs and can reach " + found.self() + ", and read its log.";
        if (node.role() == NodeStatus.Role.CONTROLLER) {
            return new Finding(
                    WARNING,
                    what,
                    "Clients do not need a controller, but this one cannot manage the cluster.",
                    look + " If you stopped it on purpose, the cluster forgets it after 10 minutes.");
        }
        if (holdsReplicas(node) && !new ReplicaChecks(found).hasQuorum()) {
            String recover = " If it is gone for good, follow docs/how-to/recover.md.";
            return new Finding(PROBLEM, what, "Its replicas are missing, and a quorum may need them.", look + recover);
        }
        String fix = look + " If it is gone for good, replace it. Or run \"trivet remove " + name
                + "\", if REPLICAS workers remain.";
        return holdsReplicas(node)
                ? new Finding(PROBLEM, what, "Its replicas are missing, so fewer further failures are tolerated.", fix)
                : new Finding(WARNING, what, "It holds no replicas, but the cluster lacks its capacity.", fix);
    }

    private static String describeSilence(NodeStatus node) {
        if (node.health() != NodeHealth.DOWN) {
            return " does not answer. It may be paused, overloaded or just stopped.";
        }
        return node.heartbeatAgeMillis() == NodeStatus.NEVER_HEARD
                ? " is down. It has sent no heartbeat."
                : " is down. Its last heartbeat came " + node.heartbeatAgeMillis() / 1_000 + " s ago.";
    }

    /** A worker reports no number until it has passed the lineage check, so it may hold replicas without one. */
    private boolean holdsReplicas(NodeStatus worker) {
        return found.partitions()
                .map(partitions -> worker.node().number().stream().noneMatch(partitions.map()::holdsNothing))
                .orElse(true);
    }

    CheckResult databases() {
        List<NodeStatus> workers =
                found.workers().stream().filter(found::hasAnswered).toList();
        if (workers.isEmpty()) {
            return CheckResult.skipped("databases", "No worker has answered.");
        }
        return CheckResult.of(
                "databases",
                "PostgreSQL answers on " + count(workers.size(), "worker") + ".",
                workers.stream()
                        .flatMap(worker -> Stream.of(database(worker).stream(), crashes(worker), damage(worker)))
                        .flatMap(findings -> findings)
                        .toList());
    }

    private Optional<Finding> database(NodeStatus worker) {
        String name = worker.node().name();
        String error = found.facts().get(name).postgresError();
        String fix = error.isEmpty() && worker.node().number().isEmpty()
                ? "Keep its database. Its PostgreSQL answers, but the worker needs the other workers to start."
                : "Check that its PostgreSQL runs and has a working disk with free space, and read the log of " + name
                        + ". The worker recovers by itself.";
        return found.databaseFailure(worker)
                .map(reason -> new Finding(
                        PROBLEM,
                        name + " cannot use its database: " + sentence(reason),
                        "Its replicas are missing until the database works again.",
                        fix))
                .or(() -> Optional.of(new Finding(
                                WARNING,
                                name + " could not examine its PostgreSQL server: " + sentence(error),
                                "The checks of PostgreSQL leave out this server.",
                                "Try again. If the error stays, read the log of that server."))
                        .filter(finding -> !error.isEmpty()));
    }

    private Stream<Finding> crashes(NodeStatus worker) {
        String name = worker.node().name();
        return found.readings(name, InventorySource.CRASHES)
                .filter(crashes -> crashes.value() > 0)
                .map(crashes -> new Finding(
                        crashes.value() >= MANY_CRASHES ? PROBLEM : WARNING,
                        "The PostgreSQL of " + name + " has crashed " + count(crashes.value(), "time")
                                + " in the last 10 minutes.",
                        "The worker restarts it, but its replicas are missing meanwhile.",
                        "Read the log of " + name + ". Common causes are a full disk and a lack of memory."));
    }

    private static Stream<Finding> damage(NodeStatus worker) {
        DamageReport damage = worker.damage();
        return ClusterEndpoints.findingsOf(worker).stream()
                .filter(ClusterVerdict.Finding::isDamage)
                .map(judged -> new Finding(
                        Status.of(judged),
                        damage.describe(judged.node()),
                        damage.effect(),
                        damage.advice(judged.node()) + " See docs/how-to/repair-damage.md."));
    }

    private static String sentence(String reason) {
        return reason.endsWith(".") ? reason : reason + ".";
    }

    CheckResult controller() {
        if (isAlone()) {
            return CheckResult.skipped("controller", found.self() + " knows no other node.");
        }
        Finding none = new Finding(
                PROBLEM,
                "No controller is active.",
                "Nobody replaces lost replicas, adds workers or runs admin commands.",
                new ReplicaChecks(found).hasQuorum()
                        ? "Start a controller. If one runs, read its log: it needs a majority of the map voters."
                        : "Start a controller. If workers are lost for good, then follow docs/how-to/recover.md.");
        Optional<String> active = found.activeController().filter(found.facts()::containsKey);
        return CheckResult.of(
                "controller", active.orElse("") + " is active.", active.isEmpty() ? List.of(none) : List.of());
    }

    /** A slowdown is only a warning, because it endangers no data, and is normal just after a start. */
    CheckResult speed(User reader) {
        String fix = "Run 'trivet top' to see the load of each key, user and node. See docs/how-to/troubleshoot.md.";
        List<Finding> findings = found.slowdowns().stream()
                .map(slowdown -> slowdown.describe(reader))
                .map(what -> new Finding(WARNING, what, "Clients may wait longer, or time out.", fix))
                .toList();
        return CheckResult.of("speed", "No node, disk, key or user stands out. 'trivet top' shows the load.", findings);
    }

    CheckResult versions() {
        Map<String, List<String>> byVersion = found.nodes().stream()
                .filter(found::hasAnswered)
                .map(NodeStatus::node)
                .filter(node -> !node.release().equals(Release.UNKNOWN))
                .collect(Collectors.groupingBy(
                        node -> node.release().name(),
                        TreeMap::new,
                        Collectors.mapping(NodeStatus.Node::name, Collectors.toList())));
        if (byVersion.isEmpty()) {
            return CheckResult.skipped("versions", "No node has sent a heartbeat.");
        }
        Finding mixed = new Finding(
                WARNING,
                "The nodes run different versions of Trivet: "
                        + byVersion.entrySet().stream()
                                .map(version -> version.getKey() + " on " + list(version.getValue()))
                                .collect(Collectors.joining("; "))
                        + ".",
                "Different versions should only meet during an upgrade.",
                "Upgrade the remaining nodes, one at a time.");
        return CheckResult.of(
                "versions",
                "The nodes run Trivet " + list(byVersion.keySet()) + ".",
                byVersion.size() > 1 ? List.of(mixed) : unfinishedUpgrade());
    }

    private List<Finding> unfinishedUpgrade() {
        return found
                .partitions()
                .map(partitions -> NodeStatus.upgradeOf(partitions.map(), found.nodes()))
                .filter(upgrade -> upgrade.target().isPresent())
                .map(upgrade -> new Finding(
                        WARNING,
                        "The last upgrade is not finalized.",
                        "You can still go back, but you cannot use the new features or install the next release.",
                        upgrade.obstacle().orElse("Once you trust the release, run 'trivet upgrade finalize'.")))
                .stream()
                .toList();
    }
}
