package io.trivet.doctor;

import java.util.List;

/** Finds the nodes whose last heartbeat shows that they lack the latest change of the users. */
record UsersCheck(Examination found) {
    CheckResult users() {
        if (found.partitions().isEmpty()) {
            return CheckResult.skipped("users", "This node has no cluster map.");
        }
        long version = found.partitions().get().map().users().version();
        List<CheckResult.Finding> findings = found.nodes().stream()
                .filter(node -> node.stats().mapVersion() < version)
                .map(node -> new CheckResult.Finding(
                        CheckResult.Status.WARNING,
                        node.node().name() + " has not confirmed the latest change of the users.",
                        "If it runs, it may accept removed users and revoked tokens, and refuse new ones.",
                        "Repair its connection to the other nodes, or stop it."))
                .toList();
        return CheckResult.of(
                "users",
                version == 0 ? "The cluster adds no users to any users file." : "All nodes have the latest users.",
                findings);
    }
}
