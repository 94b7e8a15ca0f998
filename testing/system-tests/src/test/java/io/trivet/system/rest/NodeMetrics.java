package io.trivet.system.rest;

import io.trivet.core.limit.LimitName;

/** The metrics of one node at one moment. A missing metric is an error, because it would look like rest. */
record NodeMetrics(String node, String text) {
    /** Adds up all series of a metric, whose name lacks the prefix {@code trivet_}. */
    long sum(String name) {
        return sum(name, "");
    }

    /** @param name such as {@code used}, for the metric {@code trivet_limit_used} */
    long ofLimit(String name, LimitName limit) {
        return sum("limit_" + name, "limit=\"" + limit.label() + "\"");
    }

    private long sum(String name, String label) {
        return text.lines()
                .filter(line -> line.startsWith("trivet_" + name + "{") && line.contains(label))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .filter(Double::isFinite)
                .mapToLong(Math::round)
                .reduce(Long::sum)
                .orElseThrow(() -> new AssertionError(node + " has no metric trivet_" + name + " " + label));
    }
}
