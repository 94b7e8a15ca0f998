package io.trivet.cli;

import io.trivet.client.Lease;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A child process that shares the standard streams of this process, and must not outlive a lock. */
final class SupervisedCommand {
    /** Sends the signals that Java cannot send. Its input ends if this process is killed, and it then sends TERM. */
    private static final String RELAY = """
        trap '' HUP INT QUIT TERM USR1
        read -r pid || exit
        while read -r signal; do kill -s "$signal" "$pid"; done
        kill -s TERM "$pid"
        """;

    private final ProcessTree tree;
    private final Process relay;
    private final PrintWriter relayInput;
    private final Process process;

    SupervisedCommand(List<String> command, Lease lease) {
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        builder.environment().put("TRIVET_FENCING_NUMBER", Long.toString(lease.fencingNumber()));
        builder.environment().put("TRIVET_LEASE", lease.key() + ":" + lease.id() + ":" + lease.fencingNumber());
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
        tree = new ProcessTree(process.toHandle());
    }

    CompletableFuture<Integer> exitCode() {
        return process.onExit().thenApply(Process::exitValue);
    }

    synchronized void send(ProcessSignal signal) {
        tree.refresh();
        if (process.isAlive()) {
            relayInput.println(signal.name());
        }
    }

    /**
     * Stops the command if it still runs, its descendants, and the descendants that it had at an earlier signal.
     *
     * @return the processes that could not be stopped
     */
    synchronized List<ProcessHandle> stop(Duration killAfter) {
        List<ProcessHandle> survivors = tree.stop(killAfter);
        relay.destroyForcibly();
        return survivors;
    }
}
