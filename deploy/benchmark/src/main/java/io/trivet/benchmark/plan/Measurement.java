package io.trivet.benchmark.plan;

/** One figure of the table, to be measured once in each round. */
public record Measurement(Workload workload, DataSet data, int connections, Subject subject) {
    public Measurement withSubject(Subject other) {
        return new Measurement(workload, data, connections, other);
    }

    /** What several subjects have in common. */
    public String title() {
        return "%s, %d %s".formatted(workload.title(), connections, connections == 1 ? "connection" : "connections");
    }

    @Override
    public String toString() {
        return subject.title() + ": " + title();
    }
}
