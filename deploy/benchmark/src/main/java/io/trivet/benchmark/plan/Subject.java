package io.trivet.benchmark.plan;

/** What is measured. */
public enum Subject {
    TRIVET("Trivet", true),
    ETCD("etcd, JSON", false),
    ETCD_GRPC("etcd, gRPC", true),
    POSTGRES("PostgreSQL", false),
    ROUTE("vertx-web", true);

    private final String title;
    private final boolean needsJitWarmUp;

    Subject(String title, boolean needsJitWarmUp) {
        this.title = title;
        this.needsJitWarmUp = needsJitWarmUp;
    }

    /** Whether it, or who asks it, becomes quicker for a minute or so, while Java compiles what is run often. */
    public boolean needsJitWarmUp() {
        return needsJitWarmUp;
    }

    public String title() {
        return title;
    }
}
