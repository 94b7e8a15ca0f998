package io.trivet.doctor;

import io.trivet.core.limit.Limit;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.doctor.CheckResult.Finding;
import io.trivet.transport.message.NodeInventory.Reading;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the limits that keep refusing work, although no work ends. Their nodes look healthy in every other check. */
record LimitCheck(Examination found) {
    /** One request with the default timeout is refused for longer than this. */
    private static final long STUCK_MILLIS = 3_000;

    /** Each reading has the seconds for which a limit has been stuck, and its partition if it has one. */
    static Stream<Reading> readingsOf(LimitRegistry limits) {
        return Stream.of(LimitName.values())
                .flatMap(limits::named)
                .filter(limit -> limit.stuckMillis() >= STUCK_MILLIS)
                .map(limit -> new Reading(gaugeOf(limit.name()), partitionOf(limit), limit.stuckMillis() / 1_000));
    }

    private static String gaugeOf(LimitName name) {
        return "limit.stuck.seconds." + name.label();
    }

    private static String partitionOf(Limit limit) {
        return limit.partition().isPresent()
                ? Integer.toString(limit.partition().getAsInt())
                : "";
    }

    CheckResult limits() {
        List<Finding> findings = found.inventories().keySet().stream()
                .flatMap(node -> Stream.of(LimitName.values()).flatMap(name -> finding(node, name).stream()))
                .toList();
        return CheckResult.of("limits", "No cache, budget or queue is stuck at its limit.", findings);
    }

    private Optional<Finding> finding(String node, LimitName name) {
        List<Reading> stuck = found.readings(node, gaugeOf(name)).toList();
        if (stuck.isEmpty()) {
            return Optional.empty();
        }
        List<String> partitions = stuck.stream()
                .map(Reading::subject)
                .filter(number -> !number.isEmpty())
                .sorted()
                .toList();
        String ofPartitions = " for partition" + (partitions.size() > 1 ? "s " : " ") + CheckResult.list(partitions);
        long seconds = stuck.stream().mapToLong(Reading::value).max().orElseThrow();
        return Optional.of(new Finding(
                partitions.isEmpty() ? CheckResult.Status.WARNING : CheckResult.Status.PROBLEM,
                "%s has refused work%s for %d s, because its limit '%s' stays full."
                        .formatted(node, partitions.isEmpty() ? "" : ofPartitions, seconds, name.label()),
                "That limit counts " + name.counts() + ". Requests that need it get 503, or wait.",
                "First repair any node that is down. If clients hold the limit, 'trivet top' names their user."
                        + " Otherwise save the output of 'trivet report', and restart " + node + "."));
    }
}
