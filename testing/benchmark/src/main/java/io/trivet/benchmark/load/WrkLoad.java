package io.trivet.benchmark.load;

import io.trivet.benchmark.tools.ExternalTool;
import io.trivet.local.tools.Cancellation;
import io.trivet.local.tools.LocalPorts;
import io.trivet.local.tools.UserError;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Generates HTTP load with one wrk process for each node. A single wrk gives all its threads equally many connections,
 * so it could not spread 64 connections over three nodes.
 *
 * @param connections the total for all nodes
 * @param scriptArguments the arguments of load.lua, except the seed
 * @param firstNode the node at which the round-robin assignment of connections starts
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
    private static final Pattern SUMMARY = Pattern.compile("(?m)^bench (\\d+) requests (\\d+) us (\\d+) connect"
            + " (\\d+) read (\\d+) write (\\d+) timeout (\\d+) status$");
    private static final Pattern PERCENTILE = Pattern.compile("(?m)^bench (\\d+\\.\\d+) is (\\d+)$");
    private static final List<String> ERRORS =
            List.of("connect error", "read error", "write error", "timeout", "error status");

    @Override
    public LoadSample run(Duration duration) {
        List<ExternalTool> tools = new ArrayList<>();
        try {
            IntStream.range(0, ports.size())
                    .filter(node -> connectionsTo(node) > 0)
                    .forEach(node -> tools.add(ExternalTool.start(command(node, duration))));
            return LoadSample.merged(tools.stream()
                    .map(tool -> parse(tool.await(cancellation, duration.plus(GRACE_PERIOD))))
                    .toList());
        } finally {
            tools.forEach(ExternalTool::close);
        }
    }

    int connectionsTo(int node) {
        int position = Math.floorMod(node - firstNode, ports.size());
        return connections / ports.size() + (position < connections % ports.size() ? 1 : 0);
    }

    private List<String> command(int node, Duration duration) {
        List<String> command = new ArrayList<>(List.of("wrk", "--threads", "1", "--timeout", TIMEOUT));
        command.addAll(List.of("--connections", Integer.toString(connectionsTo(node))));
        command.addAll(List.of("--duration", duration.toSeconds() + "s", "--script", script.toString()));
        command.add(LocalPorts.url(ports.get(node)));
        command.add("--");
        command.addAll(scriptArguments);
        // A fixed seed would repeat the same keys in every run, and caches would hide the size of the data set.
        command.add(Integer.toString(ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE)));
        return command;
    }

    /** Parses the summary that load.lua prints at the end of a run. */
    static LoadSample parse(String text) {
        Matcher summary = SUMMARY.matcher(text);
        if (!summary.find()) {
            throw new UserError("Cannot parse the output of wrk:\n" + text.strip());
        }
        long responses = Long.parseLong(summary.group(1));
        long errorResponses = Long.parseLong(summary.group(7));
        List<String> remarks = remarks(summary.toMatchResult());
        long errors = 0;
        for (int i = 0; i < ERRORS.size(); i++) {
            errors += Long.parseLong(summary.group(i + 3));
        }
        return new LoadSample(
                responses - errorResponses,
                errors,
                Long.parseLong(summary.group(2)) / 1e6,
                LatencyHistogram.ofPercentiles(percentiles(text), responses),
                remarks);
    }

    private static List<String> remarks(MatchResult summary) {
        List<String> remarks = new ArrayList<>();
        for (int i = 0; i < ERRORS.size(); i++) {
            if (!summary.group(i + 3).equals("0")) {
                remarks.add(summary.group(i + 3) + " x " + ERRORS.get(i));
            }
        }
        return remarks;
    }

    private static NavigableMap<Double, Long> percentiles(String text) {
        NavigableMap<Double, Long> percentiles = new TreeMap<>();
        Matcher each = PERCENTILE.matcher(text);
        while (each.find()) {
            percentiles.put(Double.valueOf(each.group(1)), Long.valueOf(each.group(2)));
        }
        return percentiles;
    }
}
