package io.trivet.benchmark.system;

/** The kinds of process that share the machine. */
public enum ProcessKind {
    WORKERS("workers"),
    CONTROLLER("controller"),
    POSTGRES("PostgreSQL"),
    ETCD("etcd"),
    ROUTE("vertx-web"),
    LOAD("load");

    private final String title;

    ProcessKind(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }
}
