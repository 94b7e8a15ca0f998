package io.trivet.system.cluster;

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
    private static final int BUS_PORT_OFFSET = 15_000;
    private static final HostShell SHELL = new HostShell(Map.of(), Duration.ofSeconds(20));

    private LoopbackCut() {}

    public static boolean isAvailable() {
        return SHELL.tryRun(List.of("sh", "-c", "iptables -w -n -L INPUT")).code() == 0;
    }

    public static void during(NodeUnderTest node, Runnable steps) {
        drop(node, "", steps);
    }

    public static void during(List<NodeUnderTest> nodes, Runnable steps) {
        if (nodes.isEmpty()) {
            steps.run();
        } else {
            during(nodes.get(0), () -> during(nodes.subList(1, nodes.size()), steps));
        }
    }

    /** Drops only a share of the packets. This needs the kernel's match {@code statistic}. */
    public static void losePackets(NodeUnderTest node, double probability, Runnable steps) {
        drop(node, " -m statistic --mode random --probability " + probability, steps);
    }

    private static void drop(NodeUnderTest node, String match, Runnable steps) {
        // The rule loses its effect even if the test is killed.
        LocalDateTime expiry = LocalDateTime.now(ZoneOffset.UTC).plusMinutes(3).withNano(0);
        String rule = "INPUT -i lo -p tcp -m multiport --ports %d,%d -m time --datestop %s%s -j DROP"
                .formatted(node.port() + CLUSTER_PORT_OFFSET, node.port() + BUS_PORT_OFFSET, expiry, match);
        SHELL.run(("iptables -w -I " + rule).split(" "));
        Runnable remove = () -> SHELL.run(("iptables -w -D " + rule).split(" "));
        Thread atExit = new Thread(remove);
        try {
            Runtime.getRuntime().addShutdownHook(atExit);
            steps.run();
        } finally {
            remove.run();
            Runtime.getRuntime().removeShutdownHook(atExit);
        }
    }
}
