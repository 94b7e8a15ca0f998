package io.trivet.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A child process that shares the standard streams of this process, and must not outlive a lock. */
final class SupervisedCommand {
    /** Sends the signals that Java cannot send. Its input ends if this process is killed, and it then sends TERM. */
    private static final String RELAY = """
        trap '' HUP INT QUIT TERM USR1
        read -r pid || exit
        while read -r signal; do kill -s "$signal" "$pid"; done
        kill -s TERM "$pid"
        """;

    private static final long POLL_MILLIS = 50;

    /** Remembers descendants, because a process leaves the tree when its parent ends. Parents come first. */
    private final Set<ProcessHandle> tree = new LinkedHashSet<>();

    private final Process relay;
    private final PrintWriter relayInput;
    private final Process process;

    SupervisedCommand(List<String> command, long fencingNumber) {
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        builder.environment().put("TRIVET_FENCING_NUMBER", Long.toString(fencingNumber));
        // The launcher script replaces LC_ALL, and the command must get the user's value.
        String locale = System.getProperty("trivet.locale");
        if (locale != null) {
            builder.environment().compute("LC_ALL", (name, replaced) -> locale.isEmpty() ? null : locale);
        }
        try {
            relay = new ProcessBuilder("/bin/sh", "-c", RELAY).start();
            relayInput = new PrintWriter(relay.getOutputStream(), true, StandardCharsets.US_ASCII);
            process = builder.start();
        } catch (IOException failure) {
            throw new CliFailure(CliFailure.CANNOT_RUN, failure.getMessage());
        }
        relayInput.println(process.pid());
        tree.add(process.toHandle());
    }

    CompletableFuture<Integer> exitCode() {
        return process.onExit().thenApply(Process::exitValue);
    }

    synchronized void send(ProcessSignal signal) {
        refreshTree();
        if (process.isAlive()) {
            relayInput.println(signal.name());
        }
    }

    /** Stops the command if it still runs, its descendants, and the descendants that it had at an earlier signal. */
    synchronized void stop(Duration killAfter) {
        long deadline = System.nanoTime() + killAfter.toNanos();
        refreshTree();
        tree.forEach(ProcessHandle::destroy);
        while (!tree.isEmpty() && deadline - System.nanoTime() > 0) {
            tree.iterator()
                    .next()
                    .onExit()
                    .completeOnTimeout(null, POLL_MILLIS, TimeUnit.MILLISECONDS)
                    .join();
            refreshTree();
        }
        tree.forEach(ProcessHandle::destroyForcibly);
        relay.destroyForcibly();
    }

    private void refreshTree() {
        tree.removeIf(member -> !member.isAlive());
        Set<ProcessHandle> found = new LinkedHashSet<>();
        for (ProcessHandle member : tree) {
            if (found.add(member)) {
                member.descendants().forEach(found::add);
            }
        }
        tree.addAll(found);
    }
}
