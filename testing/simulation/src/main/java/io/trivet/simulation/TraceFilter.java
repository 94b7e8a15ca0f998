package io.trivet.simulation;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Selects the trace lines related to a violation. It keeps lines about the violation's key or partition, and lines
 * about no partition, such as faults.
 */
final class TraceFilter {
    /** Keys look like {@code k3}, {@code k/e/4} or {@code k/@g/2}. */
    private static final String KEY_NAME = "([\\w/@]+)";

    private static final Pattern REGISTER = Pattern.compile("\\bp(-?\\d+)/" + KEY_NAME);
    private static final Pattern KEY = Pattern.compile("\\bkey[ =]" + KEY_NAME);
    private static final Pattern PARTITION = Pattern.compile("(?:\\bp|partition=)(-?\\d+)\\b");
    private static final Pattern ANY_KEY = Pattern.compile("\\bk(/@?\\w+/)?\\d+\\b");
    private static final Pattern CLIENT = Pattern.compile("\\bclient (\\d+) (at|receives)\\b");

    /** A disconnected lane repeats this line constantly. */
    private static final String NOISE = "could not save its state";

    private final Optional<String> key;
    private final Optional<String> partition;
    private final Set<String> clients = new HashSet<>();

    private TraceFilter(Optional<String> key, Optional<String> partition) {
        this.key = key;
        this.partition = partition;
    }

    static TraceFilter of(String violation, List<String> trace) {
        String line = violation.lines().findFirst().orElse("");
        Matcher register = REGISTER.matcher(line);
        if (register.find()) {
            return new TraceFilter(Optional.of(register.group(2)), Optional.of(register.group(1)));
        }
        Optional<String> key = group(KEY, line);
        if (key.isEmpty()) {
            return new TraceFilter(key, group(PARTITION, line));
        }
        Pattern named = Pattern.compile("\\bp(-?\\d+)/" + key.get() + "\\b");
        return new TraceFilter(
                key, trace.stream().flatMap(each -> group(named, each).stream()).findFirst());
    }

    private static Optional<String> group(Pattern pattern, String line) {
        Matcher matcher = pattern.matcher(line);
        return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
    }

    List<String> filter(List<String> trace) {
        clients.clear();
        return trace.stream().filter(this::includes).toList();
    }

    /** Must see the lines in order, because only a client's request names the key, not its result. */
    private boolean includes(String line) {
        Matcher client = CLIENT.matcher(line);
        if (client.find()) {
            boolean isRequest = client.group(2).equals("at");
            if (isRequest && mentionsKey(line)) {
                clients.add(client.group(1));
            }
            return clients.contains(client.group(1));
        }
        if (mentionsKey(line)) {
            return true;
        }
        Optional<String> mentioned = group(PARTITION, line);
        boolean otherPartition = partition.isPresent() && mentioned.isPresent() && !mentioned.equals(partition);
        return !otherPartition && !ANY_KEY.matcher(line).find() && !line.contains(NOISE);
    }

    private boolean mentionsKey(String line) {
        return key.isPresent()
                && Pattern.compile("\\b" + key.get() + "\\b").matcher(line).find();
    }
}
