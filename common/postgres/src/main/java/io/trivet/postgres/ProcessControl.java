package io.trivet.postgres;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/**
 * Pauses, resumes and stops a process and its descendants. The process need not be a child of this JVM.
 *
 * @param marker a text that is unique to the process's command line, which guards against a reused PID
 */
public record ProcessControl(long pid, String marker) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
    private static final Duration PAUSE_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration EXEC_TIMEOUT = Duration.ofSeconds(1);
    /** The index of num_threads in /proc/PID/stat, counted from the state field. */
    private static final int THREAD_COUNT_FIELD = 17;

    /** Returns false for a zombie, because a zombie has no command line. */
    public boolean isAlive() {
        return handle().flatMap(ProcessControl::commandLine)
                .filter(line -> line.contains(marker))
                .isPresent();
    }

    /**
     * A process has no command line during an exec, so this waits for one. It returns the same line that ended the
     * wait: a second read could fall into an exec, and a starting node would count as exited.
     */
    private static Optional<String> commandLine(ProcessHandle handle) {
        AtomicReference<Optional<String>> line = new AtomicReference<>();
        BooleanSupplier isKnown = () -> {
            line.set(handle.info().commandLine());
            return line.get().isPresent() || !isActive(handle.pid());
        };
        await(handle.pid(), isKnown, EXEC_TIMEOUT);
        return line.get();
    }

    /** Sends SIGSTOP to the process tree, and waits until all its processes have stopped. */
    public void pause() {
        Set<Long> stopped = new HashSet<>();
        // Repeat for children that were forked in the meantime. A stopped parent cannot fork, so this terminates.
        for (List<Long> rest = processTree(); !rest.isEmpty(); rest = notYetStopped(stopped)) {
            signal("STOP", rest);
            rest.forEach(each -> await(each, () -> !isActive(each), PAUSE_TIMEOUT));
            stopped.addAll(rest);
        }
    }

    public void unpause() {
        signal("CONT", processTree());
    }

    public boolean isPaused() {
        return isAlive() && state(pid).startsWith("T");
    }

    /** Sends SIGKILL to the process tree, and waits until the process has exited. */
    public void kill(Duration timeout) {
        pause();
        signal("KILL", processTree());
        if (!awaitExit(timeout)) {
            throw new PostgresException(
                    "Process " + pid + " is still running " + timeout.toSeconds() + " s after SIGKILL.");
        }
    }

    /** Sends SIGTERM, and SIGKILL after the timeout. Resumes a paused process first, so that it can react. */
    public void stop(Duration timeout) {
        unpause();
        terminate();
        if (!awaitExit(timeout)) {
            kill(timeout);
        }
    }

    /** Sends SIGTERM without waiting. */
    public void terminate() {
        signal("TERM");
    }

    void signal(String name) {
        signal(name, isAlive() ? List.of(pid) : List.of());
    }

    /** Returns false if the process has not exited within the timeout. */
    public boolean awaitExit(Duration timeout) {
        return await(pid, () -> !isAlive() && !isExiting(), timeout);
    }

    /** The command line disappears with the main thread, but other threads may keep the ports open a little longer. */
    private boolean isExiting() {
        return handle().filter(handle -> handle.info().commandLine().isEmpty()).isPresent()
                && (isActive(pid) || threadCount(pid) > 1);
    }

    /** Polls, because the system notifies only a process's parent of state changes. */
    private static boolean await(long pid, BooleanSupplier condition, Duration timeout) {
        long startNanos = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - startNanos > timeout.toNanos()) {
                return false;
            }
            ProcessHandle.of(pid).ifPresent(ProcessControl::waitOneInterval);
        }
        return true;
    }

    private static void waitOneInterval(ProcessHandle handle) {
        try {
            handle.onExit().get(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException again) {
            Thread.onSpinWait();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new PostgresException("Interrupted while waiting for process " + handle.pid(), e);
        }
    }

    private Optional<ProcessHandle> handle() {
        return ProcessHandle.of(pid);
    }

    /** Returns the PID of the process, followed by those of its descendants. */
    public List<Long> processTree() {
        List<Long> pids = new ArrayList<>();
        if (isAlive()) {
            pids.add(pid);
            handle().ifPresent(handle ->
                    handle.descendants().map(ProcessHandle::pid).forEach(pids::add));
        }
        return pids;
    }

    private List<Long> notYetStopped(Set<Long> stopped) {
        return processTree().stream().filter(each -> !stopped.contains(each)).toList();
    }

    /** Uses the shell's built-in kill, which is always available. Ignores processes that have already exited. */
    private static void signal(String name, List<Long> pids) {
        if (pids.isEmpty()) {
            return;
        }
        List<String> words = new ArrayList<>(List.of("sh", "-c", "kill -s \"$@\" || :", "sh", name));
        pids.forEach(each -> words.add(Long.toString(each)));
        new SystemCommand(words, SystemCommand.DEFAULT_TIMEOUT)
                .runIgnoringSignals("Cannot send a signal to process " + pids.get(0));
    }

    /** Whether the process exists and is neither stopped nor a zombie. */
    private static boolean isActive(long pid) {
        String state = state(pid);
        return !state.isEmpty() && !state.startsWith("T") && !state.startsWith("Z");
    }

    private static int threadCount(long pid) {
        String[] fields = state(pid).split(" ");
        return fields.length > THREAD_COUNT_FIELD ? Integer.parseInt(fields[THREAD_COUNT_FIELD]) : 0;
    }

    /** Returns the state letter, on Linux with the remaining stat fields, or an empty string if the process is gone. */
    private static String state(long pid) {
        Path stat = Path.of("/proc", Long.toString(pid), "stat");
        try {
            if (Files.isReadable(stat)) {
                String line = Files.readString(stat);
                return line.substring(line.lastIndexOf(')') + 1).strip();
            }
            return SystemCommand.of("ps", "-o", "state=", "-p", Long.toString(pid))
                    .runIgnoringSignals("Cannot read the process state")
                    .strip();
        } catch (IOException | PostgresException ended) {
            return "";
        }
    }
}
