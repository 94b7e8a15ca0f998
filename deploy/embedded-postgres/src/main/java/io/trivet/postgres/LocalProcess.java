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
 * A process of this machine that somebody may have started long ago, with all the processes that it started.
 *
 * @param marker what its command line holds and no other's does: a number alone may be a stranger's by now
 */
public record LocalProcess(long pid, String marker) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
    private static final Duration PAUSE_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration EXEC_TIMEOUT = Duration.ofSeconds(1);
    /** Its place among the fields of stat, counted from that of the state. */
    private static final int THREAD_COUNT_FIELD = 17;

    /** Also false of one that has ended and that nobody has asked for its exit code: its command line is gone. */
    public boolean isAlive() {
        return handle().flatMap(LocalProcess::commandLine)
                .filter(line -> line.contains(marker))
                .isPresent();
    }

    /**
     * A process has no command line during an exec, so this waits for one. It returns the very line that ended the
     * wait: a second read could fall into an exec, and a starting node would count as ended.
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

    /** Freezes it as it stands (SIGSTOP); returns when nothing of it moves any more. */
    public void pause() {
        Set<Long> stopped = new HashSet<>();
        // A parent that is stopped has no more children, so the second look is usually the last.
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

    /** Ends it and all it started, without a chance to say anything (SIGKILL); returns when they are gone. */
    public void kill(Duration timeout) {
        pause();
        signal("KILL", processTree());
        if (!awaitExit(timeout)) {
            throw new PostgresException(
                    "Process " + pid + " is still there " + timeout.toSeconds() + " s after SIGKILL.");
        }
    }

    /** Asks it to end, and ends it if it has not by the limit; what is frozen goes on first, or it could not hear. */
    public void stop(Duration timeout) {
        unpause();
        terminate();
        if (!awaitExit(timeout)) {
            kill(timeout);
        }
    }

    /** Asks it to end (SIGTERM). */
    public void terminate() {
        signal("TERM", isAlive() ? List.of(pid) : List.of());
    }

    /** Whether it has ended when this returns, which is at its end or at the limit. */
    public boolean awaitExit(Duration timeout) {
        return await(pid, () -> !isAlive() && !isExiting(), timeout);
    }

    /** What it ran is gone, and its ports may not be free yet: the first of its threads may end before the others. */
    private boolean isExiting() {
        return handle().filter(handle -> handle.info().commandLine().isEmpty()).isPresent()
                && (isActive(pid) || threadCount(pid) > 1);
    }

    /** Nobody tells us about a process that is not our child, so we look again and again. */
    private static boolean await(long pid, BooleanSupplier condition, Duration timeout) {
        long startNanos = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - startNanos > timeout.toNanos()) {
                return false;
            }
            ProcessHandle.of(pid).ifPresent(LocalProcess::waitOneInterval);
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

    /** The process itself first. */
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

    /** By the shell, whose own kill is everywhere. One that has ended meanwhile is no failure. */
    private static void signal(String name, List<Long> pids) {
        if (pids.isEmpty()) {
            return;
        }
        List<String> words = new ArrayList<>(List.of("sh", "-c", "kill -s \"$@\" || :", "sh", name));
        pids.forEach(each -> words.add(Long.toString(each)));
        new SystemCommand(words, SystemCommand.DEFAULT_TIMEOUT)
                .runIgnoringSignals("No signal can be sent to process " + pids.get(0));
    }

    /** Neither stopped, nor ended with nobody having asked for its exit code. */
    private static boolean isActive(long pid) {
        String state = state(pid);
        return !state.isEmpty() && !state.startsWith("T") && !state.startsWith("Z");
    }

    private static int threadCount(long pid) {
        String[] fields = state(pid).split(" ");
        return fields.length > THREAD_COUNT_FIELD ? Integer.parseInt(fields[THREAD_COUNT_FIELD]) : 0;
    }

    /** And what the system says of it after that, where it says more. */
    private static String state(long pid) {
        Path stat = Path.of("/proc", Long.toString(pid), "stat");
        try {
            if (Files.isReadable(stat)) {
                String line = Files.readString(stat);
                return line.substring(line.lastIndexOf(')') + 1).strip();
            }
            return SystemCommand.of("ps", "-o", "state=", "-p", Long.toString(pid))
                    .runIgnoringSignals("ps does not know it")
                    .strip();
        } catch (IOException | PostgresException ended) {
            return "";
        }
    }
}
