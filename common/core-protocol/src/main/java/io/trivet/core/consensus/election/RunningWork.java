package io.trivet.core.consensus.election;

/** Counts the running tasks and confirmations of a leadership, so that a pause can wait for them. */
public final class RunningWork {
    private int tasks;
    private int confirmations;
    private Runnable whenIdle = () -> {};

    RunningWork() {}

    public void taskStarted() {
        tasks++;
    }

    public void taskFinished() {
        tasks = Math.max(0, tasks - 1);
        reportIfIdle();
    }

    void confirmationStarted() {
        confirmations++;
    }

    void confirmationFinished() {
        confirmations--;
        reportIfIdle();
    }

    boolean hasTasks() {
        return tasks > 0;
    }

    void awaitIdle(Runnable callback) {
        whenIdle = callback;
        reportIfIdle();
    }

    void stopWaiting() {
        whenIdle = () -> {};
    }

    private void reportIfIdle() {
        if (tasks == 0 && confirmations == 0) {
            whenIdle.run();
        }
    }
}
