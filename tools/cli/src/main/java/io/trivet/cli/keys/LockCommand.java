package io.trivet.cli.keys;

import io.trivet.api.LockOptions;
import io.trivet.cli.connection.ClientCommand;
import io.trivet.cli.keys.SupervisedCommand.Leftovers;
import io.trivet.cli.terminal.CliFailure;
import io.trivet.client.Lease;
import io.trivet.client.TrivetLock;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Holds a lock while a child process runs. */
@Command(
        customSynopsis = "trivet lock [OPTIONS] NAME -- COMMAND...",
        description = {
            "Runs a command while holding a lock.",
            "The command gets TRIVET_FENCING_NUMBER, and TRIVET_LEASE for 'trivet txn'. You",
            "get its exit code. If the lock is lost, the command and its descendants are",
            "stopped, and the exit code is 7. The lock is held until all of them have ended."
        },
        footer = {
            "  trivet lock nightly -- ./backup.sh --full",
            "  trivet lock nightly --wait 0 -- sh -c 'echo $TRIVET_FENCING_NUMBER'"
        })
public final class LockCommand extends ClientCommand {
    @Spec
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the lock.")
    private String name;

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "COMMAND", description = "The program and its arguments.")
    private List<String> command;

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            description = "Gives up after this time, with exit code 4. Default: no limit.")
    private Duration wait;

    @Option(names = "--lease", paramLabel = "TIME", description = "How long a dead holder blocks others. Default: 15s.")
    private Duration leaseLength = Duration.ofSeconds(15);

    @Option(
            names = "--kill-after",
            paramLabel = "TIME",
            description = "The time between TERM and KILL, up to a tenth of the lease. Default: a tenth.")
    private Duration killAfter;

    @Option(
            names = "--prefix",
            paramLabel = "PREFIX",
            description = "The prefix of the lock's key. Default: ${DEFAULT-VALUE}.")
    private String prefix = new LockOptions().getPrefix();

    @Option(names = "--permits", paramLabel = "N", description = "Admits this many holders at a time. Default: 1.")
    private int permits = 1;

    @Override
    protected int run() {
        List<String> arguments = spec.commandLine().getParseResult().originalArgs();
        int separator = arguments.indexOf("--");
        if (separator < 0 || separator >= arguments.size() - command.size()) {
            throw CliFailure.usage("Put -- before the command, so that trivet does not take the command's options.");
        }
        // The client reports a loss a fifth of the lease before the next holder can start. Half of that time is
        // left for stopping the processes, and for differences between the workers' clocks.
        Duration maxKillAfter = leaseLength.dividedBy(10);
        if (killAfter == null) {
            killAfter = maxKillAfter;
        }
        if (killAfter.compareTo(maxKillAfter) > 0) {
            throw CliFailure.usage("--kill-after must be at most a tenth of --lease. Otherwise the next holder could"
                    + " start while the command still runs. Use a longer lease.");
        }
        TrivetLock lock = client.semaphore(
                name, permits, new LockOptions().setLease(leaseLength).setPrefix(prefix));
        SupervisedCommand child = new SupervisedCommand(streams, command, killAfter, Leftovers.AWAIT);
        Future<Lease> acquired = wait == null ? acquireWithoutLimit(lock) : lock.acquire(wait);
        return child.runWith(
                acquired,
                lease -> Map.of(
                        "TRIVET_FENCING_NUMBER",
                        Long.toString(lease.fencingNumber()),
                        "TRIVET_LEASE",
                        lease.key() + ":" + lease.id() + ":" + lease.fencingNumber()));
    }

    /** The first attempt has a timeout, so that a wrong URL does not look like a busy lock. */
    private Future<Lease> acquireWithoutLimit(TrivetLock lock) {
        return lock.tryAcquire().compose(lease -> {
            if (lease.isPresent()) {
                return Future.succeededFuture(lease.get());
            }
            vertx.executeBlocking(Executors.callable(() -> streams.tellPerson("Waiting for the lock '" + name + "'.")));
            return lock.request().lease();
        });
    }
}
