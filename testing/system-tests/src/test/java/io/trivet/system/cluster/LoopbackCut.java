package io.trivet.system.cluster;

import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;

/**
 * Cuts a node of a local cluster off with the host's firewall, which requires root. The node receives no more messages
 * from other nodes. It can still send, and its clients and its database still reach it.
 */
public final class LoopbackCut {
    private static final int CLUSTER_PORT_OFFSET = 10_000;
    private static final int BUS_PORT_OFFSET = 10_500;
    private static final HostShell SHELL = new HostShell(Map.of(), Duration.ofSeconds(20));

    private LoopbackCut() {}

    public static boolean isAvailable() {
        return SHELL.tryRun(List.of("sh", "-c", "iptables -w -n -L INPUT")).code() == 0;
    }

    /** Gives each node a known port for its messages. Call this before the cluster starts. */
    public static void prepare(LocalTestCluster cluster) {
        JsonObject settings = new JsonObject();
        cluster.nodes()
                .forEach(node -> settings.put(node.name(), JsonObject.of("BUS_PORT", node.port() + BUS_PORT_OFFSET)));
        LocalCliDriver.addSettings(cluster.data(), settings);
    }

    public static void during(NodeUnderTest node, Runnable steps) {
        // The rule loses its effect even if the test is killed.
        LocalDateTime expiry = LocalDateTime.now(ZoneOffset.UTC).plusMinutes(3).withNano(0);
        String rule = "INPUT -i lo -p tcp -m multiport --ports %d,%d -m time --datestop %s -j DROP"
                .formatted(node.port() + CLUSTER_PORT_OFFSET, node.port() + BUS_PORT_OFFSET, expiry);
        SHELL.run(("iptables -w -I " + rule).split(" "));
        try {
            steps.run();
        } finally {
            SHELL.run(("iptables -w -D " + rule).split(" "));
        }
    }
}
