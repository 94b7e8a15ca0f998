package io.trivet.cli.keys;

import io.trivet.api.TrivetException;
import io.trivet.cli.terminal.CliFailure;
import io.trivet.cli.terminal.StandardStreams;
import io.trivet.client.Lease;
import io.trivet.client.Registration;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A child process that shares the standard streams of this process, and must not outlive a lock or an owned key. */
final class SupervisedCommand {
    /** Sends the signals that Java cannot send. Its input ends if this process is killed, and it then sends TERM. */
    private static final String RELAY = """
        trap '' HUP INT QUIT TERM USR1
        read -r pid || exit
        while read -r signal; do kill -s "$signal" "$pid"; done
        kill -s TERM "$pid"
        """;

    private static final long POLL_MILLIS = 500;
    private static final long SHORT_POLL_MILLIS = 20;

    private final CompletableFuture<Integer> interrupted = new CompletableFuture<>();
    private final StandardStreams streams;
    private final List<String> command;
    private final Duration killAfter;
    private final Leftovers leftovers;
    private ProcessTree tree;
    private Process relay;
    private PrintWriter relayInput;
    private Process process;

    /** Says what happens to the processes that outlive the command. After a signal, they are always stopped. */
    enum Leftovers {
        /** They may be the job, which has only lost the script around it. */
        AWAIT,
        /** A helper must not keep a service registered that has ended. */
        STOP
    }

    /** Handles the signals of this process from now on. */
    SupervisedCommand(StandardStreams streams, List<String> command, Duration killAfter, Leftovers leftovers) {
        this.streams = streams;
        this.command = command;
        this.killAfter = killAfter;
        this.leftovers = leftovers;
        ProcessSignal.handleAll(this::onSignal);
    }

    /** Returns the exit code. The loss of the lease stops the command. */
    int runWith(Future<Lease> acquired, Function<Lease, Map<String, String>> variables) {
        boolean started = startAfter(acquired, lease -> {
            if (!lease.isHeld()) {
                throw new CliFailure(CliFailure.LOCK_LOST, "The lease was over before the command could start.");
            }
            return variables.apply(lease);
        });
        return started ? supervise(acquired.result()) : interrupted.join();
    }

    /** Returns the exit code. The command outlasts any loss of the key, and closing the client deletes the key. */
    int runWith(Future<Registration> registration) {
        if (!startAfter(registration, unused -> Map.of())) {
            return interrupted.join();
        }
        awaitEnd(new CompletableFuture<>());
        tellAbout(stop());
        return process.exitValue();
    }

    /** Returns false if a signal comes first. Closing the client then leaves the lock's queue. */
    private <T> boolean startAfter(Future<T> ready, Function<T, Map<String, String>> variables) {
        CompletableFuture.anyOf(
                        interrupted, ready.otherwiseEmpty().toCompletionStage().toCompletableFuture())
                .join();
        synchronized (this) {
            if (!interrupted.isDone()) {
                start(variables.apply(ready.await()));
            }
            return process != null;
        }
    }

    private void start(Map<String, String> variables) {
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        builder.environment().putAll(variables);
        // The launcher script replaces LC_ALL, and the command must get the user's value.
        String locale = System.getProperty("trivet.locale");
        if (locale != null) {
            builder.environment().compute("LC_ALL", (name, replaced) -> locale.isEmpty() ? null : locale);
        }
        try {
            relay = new ProcessBuilder("/bin/sh", "-c", RELAY).start();
            relayInput = new PrintWriter(relay.getOutputStream(), true, StandardCharsets.US_ASCII);
            tree = new ProcessTree(builder);
        } catch (IOException failure) {
            throw new CliFailure(CliFailure.CANNOT_RUN, failure.getMessage());
        }
        process = tree.root();
        relayInput.println(process.pid());
        // Another process may get the same id later.
        process.onExit().thenRun(relay::destroyForcibly);
    }

    private synchronized void onSignal(ProcessSignal signal) {
        // A terminal sends Ctrl-C to the command too, and many programs skip their cleanup at a second INT.
        boolean mayBeCtrlC = signal.name().equals("INT") && streams.inputIsTerminal();
        if (process != null && process.isAlive() && !mayBeCtrlC) {
            search();
            relayInput.println(signal.name());
        }
        // USR1 does not ask a running command to end.
        if (process == null || !signal.name().equals("USR1")) {
            interrupted.complete(signal.exitCode());
        }
    }

    private void awaitEnd(CompletableFuture<?> lost) {
        CompletableFuture<?> ended = CompletableFuture.anyOf(process.onExit(), lost);
        while (!completesWithin(POLL_MILLIS, ended)) {
            search();
        }
        search();
        if (leftovers == Leftovers.AWAIT) {
            awaitLeftovers(CompletableFuture.anyOf(interrupted, lost));
        }
    }

    /** A search can miss a process that is just starting a program, so only two empty searches end the wait. */
    private void awaitLeftovers(CompletableFuture<?> stopped) {
        boolean hasTold = false;
        for (int empty = 0; empty < 2 && !completesWithin(hasTold ? POLL_MILLIS : SHORT_POLL_MILLIS, stopped); ) {
            List<ProcessHandle> left = search();
            empty = left.isEmpty() ? empty + 1 : 0;
            if (!left.isEmpty() && !hasTold) {
                streams.tell("The command has ended. Waiting for the processes that it has left: " + ids(left)
                        + ". If one is meant to stay, start it with 'setsid -f'.");
                hasTold = true;
            }
        }
    }

    /** A signal is meant for all processes that the command has at that moment, even for its daemons. */
    private synchronized List<ProcessHandle> search() {
        if (!interrupted.isDone()) {
            tree.forgetDaemons();
        }
        return tree.search();
    }

    /** A dependent future with a timeout would stay attached to the event, and a command can run for months. */
    private static boolean completesWithin(long millis, CompletableFuture<?> event) {
        try {
            event.get(millis, TimeUnit.MILLISECONDS);
        } catch (TimeoutException | InterruptedException | ExecutionException noResult) {
            // Only signals and the end of the lease may end the supervision.
        }
        return event.isDone();
    }

    private int supervise(Lease lease) {
        CompletableFuture<String> lost = new CompletableFuture<>();
        lease.onLost(lost::complete);
        awaitEnd(lost);
        boolean held = lease.isHeld();
        boolean isCutShort = interrupted.isDone() && !search().isEmpty();
        List<ProcessHandle> survivors = stop();
        if (!held) {
            String outcome = survivors.isEmpty()
                    ? "The command has ended, and its work may be incomplete."
                    : describe(survivors);
            throw new CliFailure(CliFailure.LOCK_LOST, lost.getNow("The lease is lost.") + " " + outcome);
        }
        tellAbout(survivors);
        try {
            lease.release().await();
        } catch (TrivetException failure) {
            streams.tell("'" + lease.key() + "' may stay taken until its lease expires. " + failure.getMessage());
        }
        // A script that has ended well says nothing about the job that we have stopped.
        return isCutShort && process.exitValue() == 0 ? interrupted.join() : process.exitValue();
    }

    private void tellAbout(List<ProcessHandle> survivors) {
        if (!survivors.isEmpty()) {
            streams.tell(describe(survivors));
        }
    }

    private static String describe(List<ProcessHandle> survivors) {
        return "These processes of the command could not be stopped, and still run without the lease: " + ids(survivors)
                + ". They may belong to another user. Stop them yourself.";
    }

    private static String ids(List<ProcessHandle> processes) {
        return processes.stream().map(each -> "" + each.pid()).collect(Collectors.joining(" "));
    }

    /** Stops all processes that still run, and returns those that could not be stopped. */
    private synchronized List<ProcessHandle> stop() {
        List<ProcessHandle> survivors = tree.stop(killAfter);
        relay.destroyForcibly();
        return survivors;
    }
}
