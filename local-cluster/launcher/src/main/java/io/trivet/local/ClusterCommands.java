package io.trivet.local;

import io.trivet.local.tools.Cancellation;
import io.trivet.local.tools.LocalPorts;
import io.trivet.local.tools.UserError;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The commands {@code up}, {@code down} and {@code status}, which apply to all processes. */
final class ClusterCommands {

    private ClusterCommands() {}

    @Command(
            name = "up",
            customSynopsis = "up [-d] [OPTIONS]",
            description = "Starts the cluster, and runs until Ctrl-C. This is the default command.",
            footer = {
                "%nThe cluster remembers these options. Further settings go into settings.json in its directory, for"
                        + " example {\"AUDIT_FILE\": \"audit.log\", \"w1\": {\"ZONE\": \"rack1\"}}."
                        + " Variables such as TRIVET_USERS_FILE are ignored."
            })
    static final class Up extends LocalCommand {

        private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

        /** Enough for another command to start a worker, and well within the timeout of {@link Cancellation}. */
        private static final int MAX_LOCK_ATTEMPTS = 60;

        private static final String PORT_ADVICE = "Stop that program, or choose other ports with --port.";

        @Option(names = "-d", description = "Runs the cluster in the background.")
        boolean background;

        @Option(names = "--workers", paramLabel = "N", description = "The workers of a new cluster. Default: 4.")
        private Optional<Integer> workers = Optional.empty();

        @Option(names = "--controllers", paramLabel = "N", description = "The number of controllers. Default: 1.")
        private Optional<Integer> controllers = Optional.empty();

        @Option(
                names = "--port",
                paramLabel = "N",
                description = "The HTTP port of c1. w1 uses N+1, and so on. Default: 8000.")
        private Optional<Integer> port = Optional.empty();

        @Option(
                names = "--secure",
                description = "Uses TLS between nodes, HTTPS and a token. Creates the certificates. Also secures an"
                        + " existing, stopped cluster.")
        private boolean secure;

        @Option(
                names = "--tls",
                paramLabel = "MODE",
                description = "all (the same as --secure), cluster (only between nodes) or off (the default).")
        private Optional<String> tls = Optional.empty();

        ClusterSpec.Overrides overrides() {
            if (secure && tls.isPresent()) {
                throw UserError.usage("Use either --secure or --tls, not both.");
            }
            return new ClusterSpec.Overrides(
                    workers, controllers, port, secure ? Optional.of(TlsMode.ALL) : tls.map(TlsMode::parse));
        }

        @Override
        int run() {
            ClusterSpec.Overrides overrides = overrides();
            warnOfIgnoredSettings();
            directory.createOrVerify();
            directory.withLock(() -> startCluster(overrides));
            if (!background) {
                runInForeground();
            }
            return 0;
        }

        private void startCluster(ClusterSpec.Overrides overrides) {
            boolean isNew = directory.findSpec().isEmpty();
            ClusterSpec spec = directory
                    .findSpec()
                    .map(saved -> saved.with(overrides).withRaisedReplicas())
                    .orElseGet(() -> overrides.applyTo(ClusterSpec.DEFAULT));
            if (!isNew && context.cluster().isAnyRunning()) {
                throw new UserError("The cluster in " + directory.path() + " is already running. Check it with "
                        + context.hint("status") + " or stop it with " + context.hint("down")
                        + ". To start a second cluster, use --data and --port.");
            }
            ClusterSpec active = spec.withoutRemoved();
            long megabytesPerWorker =
                    isNew ? ClusterDirectory.NEW_WORKER_MEGABYTES : ClusterDirectory.RESTART_MEGABYTES;
            directory.checkFreeSpace(active.workers().size() * megabytesPerWorker);
            if (!isNew) {
                // The fault server is still running if the user has killed all other processes one by one.
                context.cluster(spec).faultServer().stop();
            }
            context.checkPortsFree(active.nodes(), PORT_ADVICE);
            LocalPorts.checkFree(spec.faultServerPort(), "the console", PORT_ADVICE, context.cancellation());
            directory.writeSpec(spec);
            LocalCluster cluster = context.cluster(active);
            cluster.security().prepareCertificates(active.nodes());
            cluster.security().prepareToken();
            terminal.print(
                    (isNew ? "Starting a new cluster in " : "Starting the cluster in ") + directory.path() + ":");
            List<String> removedWorkers = context.starter(cluster).startAll();
            ClusterSpec started = spec.markRemoved(removedWorkers);
            directory.writeSpec(started);
            new StatusReport(context).printWelcome(started, background);
        }

        private void runInForeground() {
            while (!context.cancellation().await(POLL_INTERVAL)) {
                if (!context.cluster().isAnyRunning()) {
                    terminal.println("The cluster was stopped by another command.");
                    context.cluster().faultServer().stop();
                    return;
                }
            }
            terminal.println(
                    "\nStopping the cluster. Its data is kept; start it again with " + context.hint("up") + ".");
            stopAfterOtherCommands();
        }

        /** Waits for the lock. Otherwise a concurrent {@code add} could start a worker that outlives the cluster. */
        private void stopAfterOtherCommands() {
            Runnable stopAll = () -> context.cluster().stopAll();
            for (int attempt = 0; attempt < MAX_LOCK_ATTEMPTS; attempt++) {
                if (directory.tryWithLock(stopAll)) {
                    return;
                }
                if (attempt == 0) {
                    terminal.println("Waiting for another command on this cluster to finish.");
                }
                Cancellation.sleepUncancellably(POLL_INTERVAL);
            }
            stopAll.run();
        }
    }

    @Command(name = "down", customSynopsis = "down", description = "Stops the cluster, and keeps its data.")
    static final class Down extends LocalCommand {

        @Override
        int run() {
            LocalCluster cluster = context.cluster();
            directory.withLock(() -> {
                boolean wasRunning = cluster.isAnyRunning();
                cluster.stopAll();
                terminal.println(
                        wasRunning
                                ? "Stopped the cluster. Its data is kept in " + directory.path() + "."
                                : "The cluster in " + directory.path() + " is not running.");
            });
            return 0;
        }
    }

    @Command(
            name = "status",
            customSynopsis = "status",
            description = "Lists all processes. Exits with 1 unless all are ready.")
    static final class Status extends LocalCommand {

        @Override
        int run() {
            return new StatusReport(context).printStatus();
        }
    }
}
