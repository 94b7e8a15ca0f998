package io.trivet.local.cluster;

import io.trivet.postgres.ProcessControl;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** A node or a PostgreSQL server that {@code deploy/local} starts and stops. */
public interface ManagedProcess {
    Duration STOP_TIMEOUT = Duration.ofSeconds(20);

    String name();

    String address();

    Path log();

    /** Returns empty if the process is not running. A paused process counts as running. */
    Optional<ProcessControl> osProcess();

    /** Starts the process, which must not be running. It may not be ready when this returns. */
    void start();

    /** Stops the process gracefully, even if it is paused. */
    void stop();

    Status status();

    default boolean isRunning() {
        return osProcess().isPresent();
    }

    /**
     * @param detail the reason for {@code NOT_READY}, otherwise empty
     */
    record Status(Kind kind, String detail) {
        public enum Kind {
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

        public boolean isReady() {
            return kind == Kind.READY;
        }

        boolean isDown() {
            return kind == Kind.DOWN;
        }
    }
}
