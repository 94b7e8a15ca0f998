package io.trivet.local;

import io.trivet.controller.ControllerVerticle;
import io.trivet.local.tools.LocalPorts;
import io.trivet.settings.SettingGroup;
import io.trivet.worker.WorkerVerticle;
import java.util.List;

/** The name and ports of one worker or controller. Its other ports are fixed offsets from the HTTP port. */
record NodeSpec(Role role, int number, int httpPort, boolean https) {
    enum Role {
        CONTROLLER,
        WORKER,
        BOTH
    }

    // With the default HTTP ports, both offsets stay below the operating system's ephemeral port range.
    private static final int CLUSTER_PORT_OFFSET = 10_000;
    static final int POSTGRES_PORT_OFFSET = 20_000;

    static String joinNames(List<NodeSpec> nodes, String separator) {
        return String.join(separator, nodes.stream().map(NodeSpec::name).toList());
    }

    String name() {
        return (isWorker() ? "w" : "c") + number;
    }

    String postgresName() {
        return "pg" + number;
    }

    boolean isWorker() {
        return role != Role.CONTROLLER;
    }

    boolean runsController() {
        return role != Role.WORKER;
    }

    int clusterPort() {
        return httpPort + CLUSTER_PORT_OFFSET;
    }

    int postgresPort() {
        return httpPort + POSTGRES_PORT_OFFSET;
    }

    List<Integer> ports() {
        return isWorker() ? List.of(httpPort, clusterPort(), postgresPort()) : List.of(httpPort, clusterPort());
    }

    String url() {
        return LocalPorts.url(https, httpPort);
    }

    /** Returns false for an unknown setting, so that the node reports it. */
    boolean isOnlyForOtherRole(String setting) {
        return role != Role.BOTH && isKnown(setting, !isWorker()) && !isKnown(setting, isWorker());
    }

    private static boolean isKnown(String setting, boolean byWorker) {
        List<SettingGroup> groups = byWorker ? WorkerVerticle.settings() : ControllerVerticle.settings();
        return groups.stream()
                .flatMap(group -> group.settings().stream())
                .anyMatch(known -> known.name().equals(setting));
    }
}
