package io.trivet.deploy.local;

import io.trivet.postgres.LocalProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Something that runs by itself and can be ended, frozen and started again: a node or a PostgreSQL. */
interface ManagedProcess {
    Duration STOP_TIMEOUT = Duration.ofSeconds(20);

    String name();

    /** Where it listens. */
    String address();

    Path log();

    /** Its process, if it runs. */
    Optional<LocalProcess> osProcess();

    /** Begins it, which must not run. */
    void start();

    /** Ends it in an orderly way, also when it is frozen. */
    void stop();

    /** Whether it does its work, and if not, why not. */
    Status status();

    default boolean isRunning() {
        return osProcess().isPresent();
    }

    /** A sentence for each thing that may be the matter, or none. */
    record Status(Kind kind, String detail) {
        enum Kind {
            READY,
            NOT_READY,
            PAUSED,
            DOWN
        }

        static final Status DOWN = new Status(Kind.DOWN, "");
        static final Status PAUSED = new Status(Kind.PAUSED, "");
        static final Status READY = new Status(Kind.READY, "");

        static Status notReady(String detail) {
            return new Status(Kind.NOT_READY, detail);
        }

        boolean isReady() {
            return kind == Kind.READY;
        }

        boolean isDown() {
            return kind == Kind.DOWN;
        }
    }
}
