package io.trivet.benchmark.plan;

import java.util.List;

/** One combination of workload, data set, connection count and system. It is measured once in each round. */
public record Measurement(Workload workload, DataSet data, int connections, Subject subject) {
    public Measurement withSubject(Subject other) {
        return new Measurement(workload, data, connections, other);
    }

    /** Returns the heading under which the report compares the subjects. */
    public String title() {
        return "%s, %d %s".formatted(workload.title(), connections, connections == 1 ? "connection" : "connections");
    }

    @Override
    public String toString() {
        return subject.title() + ": " + title();
    }

    /** A measured system and the API used to reach it. The constant names appear in the JSON results. */
    public enum Subject {
        TRIVET("Trivet", true),
        TRIVET_HTTP("Java, HTTP", true),
        TRIVET_CLIENT("Java client", true),
        ETCD("etcd, JSON", false),
        ETCD_GRPC("etcd, gRPC", true);

        /** The ways to reach Trivet: wrk, plain HTTP from Java, and the client library. */
        public static final List<Subject> OF_TRIVET = List.of(TRIVET, TRIVET_HTTP, TRIVET_CLIENT);

        private final String title;
        private final boolean needsJitWarmUp;

        Subject(String title, boolean needsJitWarmUp) {
            this.title = title;
            this.needsJitWarmUp = needsJitWarmUp;
        }

        /** Returns whether the server or its load generator runs on a JVM. */
        public boolean needsJitWarmUp() {
            return needsJitWarmUp;
        }

        public String title() {
            return title;
        }
    }

    /** The operations that clients repeat. The constant names appear in the JSON results. */
    public enum Workload {
        PUT("put", "put"),
        GET("get", "linearizable get"),
        MIX("mix", "95 % get, 5 % put"),
        CRUD("crud", "50 % get, 40 % put, 10 % delete"),
        BATCH("batch", "keys put in batches of 1,000"),
        LIST("list", "keys listed in pages of 1,000"),
        COLD_PUT("start", "put in the first 20 s"),
        WARM_PUT("start", "put after three minutes"),
        /** The load during a refill. */
        HALVES("scale", "50 % get, 50 % put"),
        HOT("hot", "increment of one key"),
        LOCK("lock", "handovers of one lock"),
        TRANSFER("transfer", "transfer between two accounts");

        /** The name that selects this workload in {@code --only}. */
        private final String group;

        private final String title;

        Workload(String group, String title) {
            this.group = group;
            this.title = title;
        }

        public String group() {
            return group;
        }

        public String title() {
            return title;
        }

        public int readPercent() {
            return switch (this) {
                case GET, LIST -> 100;
                case MIX -> 95;
                case HALVES, CRUD -> 50;
                default -> 0;
            };
        }

        public int deletePercent() {
            return this == CRUD ? 10 : 0;
        }

        public boolean isBulk() {
            return this == BATCH || this == LIST;
        }
    }
}
