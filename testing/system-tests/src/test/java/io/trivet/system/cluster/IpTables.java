package io.trivet.system.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Drops packets between containers with the host's firewall. Requires root. */
final class IpTables implements ClusterUnderTest.Network {
    private static final String CHAIN = "DOCKER-USER";
    private static final HostShell SHELL = new HostShell(Map.of(), Duration.ofSeconds(20));

    private final UnaryOperator<String> addresses;

    /**
     * @param addresses returns the current IP address of a node or database
     */
    IpTables(UnaryOperator<String> addresses) {
        this.addresses = addresses;
    }

    static boolean isAvailable() {
        return SHELL.tryRun(List.of("sh", "-c", "iptables -n -L " + CHAIN)).code() == 0;
    }

    @Override
    public AutoCloseable dropPackets(double probability, List<String> from, List<String> to) {
        List<String> sources = from.stream().map(addresses).toList();
        List<String> targets = to.stream().map(addresses).toList();
        List<List<String>> rules = new ArrayList<>();
        for (String source : sources) {
            for (String target : targets) {
                if (!source.isEmpty() && !target.isEmpty() && !source.equals(target)) {
                    rules.add(rule(probability, source, target));
                }
            }
        }
        rules.forEach(rule -> apply("-I", rule));
        return () -> rules.forEach(rule -> apply("-D", rule));
    }

    private static List<String> rule(double probability, String source, String target) {
        List<String> rule = new ArrayList<>(List.of("-s", source, "-d", target));
        if (probability < 1) {
            rule.addAll(List.of("-m", "statistic", "--mode", "random", "--probability", Double.toString(probability)));
        }
        rule.addAll(List.of("-j", "DROP"));
        return rule;
    }

    private static void apply(String action, List<String> rule) {
        List<String> command = new ArrayList<>(List.of("iptables", "-w", action, CHAIN));
        command.addAll(rule);
        SHELL.run(command);
    }
}
