package io.trivet.benchmark.load;

import io.trivet.deploy.tools.Cancellation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One wrk for each node, all at the same time, whose connections add up to what is asked for. A single wrk would give
 * each of its threads equally many, which does not come out even with three nodes.
 *
 * @param script load.lua
 * @param scriptArguments what the script is told, but for the seed
 * @param firstNode the node that gets a connection when there are fewer of them than nodes
 */
public record WrkLoad(
        Path script,
        List<Integer> ports,
        int connections,
        List<String> scriptArguments,
        int firstNode,
        Cancellation cancellation)
        implements Load {
    private static final String TIMEOUT = "5s";
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(30);

    @Override
    public LoadSample run(Duration duration) {
        List<ExternalTool> tools = new ArrayList<>();
        try {
            IntStream.range(0, ports.size())
                    .filter(node -> connectionsTo(node) > 0)
                    .forEach(node -> tools.add(ExternalTool.start(command(node, duration))));
            return LoadSample.merged(tools.stream()
                    .map(tool -> WrkOutput.parse(tool.await(cancellation, duration.plus(GRACE_PERIOD))))
                    .toList());
        } finally {
            tools.forEach(ExternalTool::close);
        }
    }

    /** How many connections a node gets. */
    int connectionsTo(int node) {
        int position = Math.floorMod(node - firstNode, ports.size());
        return connections / ports.size() + (position < connections % ports.size() ? 1 : 0);
    }

    private List<String> command(int node, Duration duration) {
        List<String> command = new ArrayList<>(List.of("wrk", "--threads", "1", "--timeout", TIMEOUT));
        command.addAll(List.of("--connections", Integer.toString(connectionsTo(node))));
        command.addAll(List.of("--duration", duration.toSeconds() + "s", "--script", script.toString()));
        command.add("http://127.0.0.1:" + ports.get(node));
        command.add("--");
        command.addAll(scriptArguments);
        command.add(Integer.toString(node + 1));
        return command;
    }
}
