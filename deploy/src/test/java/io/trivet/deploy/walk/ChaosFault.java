package io.trivet.deploy.walk;

import java.time.Duration;

/**
 * Something that is done to a cluster and then undone. A machine is a worker with its database.
 *
 * @param target that nothing else is done to meanwhile
 * @param text of what is done
 * @param action from the beginning to the end of it
 */
record ChaosFault(Kind kind, String target, String text, Runnable action) {
    /** The victim that is everybody. */
    static final String ALL = "all";

    /** The victim of a change of who is in the cluster, unless it is one of them. */
    static final String MEMBERSHIP = "the members";

    enum Kind {
        WORKER_PAUSED,
        WORKER_KILLED,
        WORKER_SLOW,
        DATABASE_PAUSED,
        DATABASE_KILLED,
        DATABASE_SLOW,
        MACHINE_PAUSED,
        MACHINE_KILLED,
        CONTROLLER_PAUSED,
        CONTROLLER_KILLED,
        CONTROLLER_SLOW,
        NODE_ISOLATED,
        OUTBOUND_BLOCKED,
        INBOUND_BLOCKED,
        NODE_LOSES_PACKETS,
        LINK_CUT,
        DATABASE_ISOLATED,
        CLOCK_JUMPED,
        DISK_FULL,
        DATABASES_KILLED,
        EVERYTHING_KILLED,
        WORKER_DRAINED,
        WORKER_ADDED,
        WORKER_REMOVED,
        WORKER_REPLACED
    }

    static ChaosFault lasting(Kind kind, String target, String text, Duration time, Runnable begin, Runnable end) {
        return new ChaosFault(kind, target, "%s, %.1f s".formatted(text, time.toMillis() / 1_000.0), () -> {
            begin.run();
            Waits.sleep(time);
            end.run();
        });
    }

    boolean affectsAllNodes() {
        return target.equals(ALL);
    }

    /** Of who is in the cluster. */
    boolean isMembershipChange() {
        return kind.compareTo(Kind.WORKER_DRAINED) >= 0;
    }
}
