package io.trivet.membership;

import org.slf4j.LoggerFactory;

/** Ends the process when it is not safe to continue. */
@FunctionalInterface
public interface ProcessExit {
    /** The exit code for failures that a restart does not fix. */
    int NEEDS_OPERATOR = 3;

    /** The exit code after a failed join, or before a refill. The process supervisor should restart the node. */
    int RESTART = 42;

    void exit(int exitCode, String reason);

    /** Logs the reason and halts the JVM. Shutdown hooks are skipped, because the node must not send anything more. */
    static void halt(int exitCode, String reason) {
        LoggerFactory.getLogger(ProcessExit.class).error("Exiting with code {}: {}", exitCode, reason);
        Runtime.getRuntime().halt(exitCode);
    }
}
