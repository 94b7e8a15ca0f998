package io.trivet.core.consensus.leader;

/** Detects when a paused leader has no running tasks or confirmations left. */
final class Quiescence {
    private final Leader leader;
    private int runningTasks;
    private Runnable whenIdle = () -> {};

    Quiescence(Leader leader) {
        this.leader = leader;
    }

    void taskStarted() {
        runningTasks++;
    }

    void taskFinished() {
        runningTasks = Math.max(0, runningTasks - 1);
        check();
    }

    boolean hasRunningTasks() {
        return runningTasks > 0;
    }

    void check() {
        if (leader.isPaused() && isIdle()) {
            whenIdle.run();
        }
    }

    private boolean isIdle() {
        return runningTasks == 0 && leader.readConfirmation().isIdle();
    }

    void await(Runnable callback) {
        whenIdle = callback;
        check();
    }

    void cancel() {
        whenIdle = () -> {};
    }
}
