package io.trivet.benchmark.load;

import io.trivet.local.tools.Cancellation;
import io.trivet.local.tools.UserError;
import io.trivet.postgres.PostgresAccess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs an SQL script repeatedly with pgbench.
 *
 * @param arguments the options for pgbench, except the duration and the database
 */
public record PgbenchLoad(PostgresAccess access, List<String> arguments, Cancellation cancellation) implements Load {
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(30);
    private static final Pattern DONE = Pattern.compile("number of transactions actually processed: (\\d+)");
    private static final Pattern FAILED = Pattern.compile("number of failed transactions: (\\d+)");
    private static final Pattern RATE = Pattern.compile("tps = ([0-9.]+)");
    private static final Pattern AVERAGE = Pattern.compile("latency average = ([0-9.]+) ms");

    @Override
    public LoadSample run(Duration duration) {
        List<String> command = new ArrayList<>(List.of("pgbench", "--no-vacuum", "--protocol", "prepared"));
        command.addAll(List.of("--time", Long.toString(duration.toSeconds())));
        command.addAll(arguments);
        command.add(access.url());
        return parse(ExternalTool.run(cancellation, duration.plus(GRACE_PERIOD), command));
    }

    /** The histogram holds only the mean latency, because pgbench reports no percentiles. */
    static LoadSample parse(String text) {
        double done = number(DONE, text);
        double rate = number(RATE, text);
        long failed = FAILED.matcher(text).find() ? (long) number(FAILED, text) : 0;
        LatencyHistogram average = LatencyHistogram.of(List.of(Math.round(number(AVERAGE, text) * 1e3)));
        return new LoadSample((long) done, failed, rate == 0 ? 0 : done / rate, average, List.of());
    }

    private static double number(Pattern pattern, String text) {
        Matcher found = pattern.matcher(text);
        if (!found.find()) {
            throw new UserError("Cannot parse the output of pgbench:\n" + text.strip());
        }
        return Double.parseDouble(found.group(1));
    }
}
