package io.trivet.membership;

/** How this process is ended when it must not go on: the sentence is for whoever looks why. */
@FunctionalInterface
public interface ProcessExit {
    /** The exit code of a process that must not be started again before somebody has looked. */
    int NEEDS_OPERATOR = 3;

    void exit(int exitCode, String reason);
}
