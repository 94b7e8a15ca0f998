package io.trivet.local;

import io.trivet.local.cluster.ClusterDirectory;
import io.trivet.local.cluster.ClusterSpec;
import io.trivet.local.cluster.LocalCluster;
import io.trivet.local.cluster.LocalLink;
import io.trivet.local.cluster.TlsMode;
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

    abstract static class OnClusters extends LocalCommand {

        @Override
        final boolean appliesToAllSites() {
            return true;
        }
    }

    @Command(
            name = "up",
            customSynopsis = "up [-d] [OPTIONS]",
            description = "Starts the cluster, and runs until Ctrl-C. This is the default command.",
            footer = {
                "%nThe cluster remembers these options, except --sites. Further settings go into settings.json in its"
                        + " directory, for example {\"AUDIT_FILE\": \"audit.log\", \"w1\": {\"ZONE\": \"rack1\"}}."
                        + " Variables such as TRIVET_USERS_FILE are ignored."
            })
    static final class Up extends OnClusters {

        private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

        /** Enough for another command to start a worker, and well within the timeout of {@link Cancellation}. */
        private static final int MAX_LOCK_ATTEMPTS = 60;

        private static final String PORT_ADVICE = "Stop that program, or choose other ports with --port.";

        @Option(names = "-d", description = "Runs the cluster in the background.")
        boolean background;

        @Option(names = "--workers", paramLabel = "N", description = "The workers of a new cluster. Default: 4.")
        private Optional<Integer> workers = Optional.empty();

        @Option(
                names = "--controllers",
                paramLabel = "N",
                description = "The number of controllers. With 0, each worker runs one. Default: 1.")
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

        @Option(
                names = "--consul",
                negatable = true,
                description = "Serves Consul's key-value API on each node's HTTP port + 500, such as 8500.")
        private Optional<Boolean> consul = Optional.empty();

        @Option(
                names = "--sites",
                paramLabel = "N",
                description = "Starts 2 to 5 linked clusters instead, with their own data. Each has one worker by"
                        + " default. Their ports are 100 apart.")
        private Optional<Integer> sites = Optional.empty();

        ClusterSpec.Overrides overrides() {
            if (secure && tls.isPresent()) {
                throw UserError.usage("Use either --secure or --tls, not both.");
            }
            return new ClusterSpec.Overrides(
                    workers, controllers, port, secure ? Optional.of(TlsMode.ALL) : tls.map(TlsMode::parse), consul);
        }

        @Override
        int run() {
            ClusterSpec.Overrides overrides = overrides();
            if (site.isPresent() && (sites.isPresent() || !overrides.equals(ClusterSpec.Overrides.NONE))) {
                throw UserError.usage("'up --site' restarts one site as it was. It takes only -d and --data.");
            }
            Optional<SitesStarter> sitesStarter = sites.map(count -> new SitesStarter(context, count, overrides));
            warnOfIgnoredSettings();
            directory.createOrVerify();
            directory.withLock(() -> {
                checkNothingElseRuns();
                if (sitesStarter.isPresent()) {
                    sitesStarter.get().start();
                    new SitesReport(context).printWelcome(background);
                } else {
                    new StatusReport(context).printWelcome(startCluster(context, overrides), background);
                }
            });
            if (!background) {
                runInForeground(sites.isPresent() ? context.allSites() : List.of(context));
            }
            return 0;
        }

        private void checkNothingElseRuns() {
            if (context.isAnySiteRunning()) {
                throw new UserError("The sites in " + directory.path() + " are already running. Check them with "
                        + context.hint("status") + " or stop them with " + context.hint("down") + ".");
            }
            if (sites.isPresent() && context.isClusterRunning()) {
                throw new UserError("Cannot start sites while the cluster in " + directory.path()
                        + " is running. Stop it with " + context.hint("down") + "; its data is kept.");
            }
        }

        static ClusterSpec startCluster(CommandContext context, ClusterSpec.Overrides overrides) {
            ClusterDirectory directory = context.directory();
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
            for (LocalLink link : LocalLink.allOf(directory.path())) {
                LocalPorts.checkFree(link.proxyPort(), "a link", PORT_ADVICE, context.cancellation());
            }
            directory.writeSpec(spec);
            context.recordClassPath();
            LocalCluster cluster = context.cluster(active);
            cluster.security().prepareCertificates(active.nodes());
            cluster.security().prepareToken();
            context.terminal()
                    .print((isNew ? "Starting a new cluster in " : "Starting the cluster in ") + directory.path()
                            + ":");
            List<String> removedWorkers = context.starter(cluster).startAll();
            ClusterSpec started = spec.markRemoved(removedWorkers);
            directory.writeSpec(started);
            return started;
        }

        private void runInForeground(List<CommandContext> clusters) {
            while (!context.cancellation().await(POLL_INTERVAL)) {
                if (clusters.stream().noneMatch(each -> each.cluster().isAnyRunning())) {
                    terminal.println("The cluster was stopped by another command.");
                    clusters.forEach(each -> each.cluster().faultServer().stop());
                    return;
                }
            }
            String up = sites.map(count -> "up --sites " + count).orElse("up");
            terminal.println("\nStopping the cluster. Its data is kept; start it again with " + context.hint(up) + ".");
            LocalCluster.runInParallel(clusters.stream().map(each -> () -> stopAfterOtherCommands(each)));
        }

        /** Waits for the lock. Otherwise a concurrent {@code add} could start a worker that outlives the cluster. */
        private void stopAfterOtherCommands(CommandContext target) {
            Runnable stopAll = () -> target.cluster().stopAll();
            for (int attempt = 0; attempt < MAX_LOCK_ATTEMPTS; attempt++) {
                if (target.directory().tryWithLock(stopAll)) {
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
    static final class Down extends OnClusters {

        @Override
        int run() {
            if (context.addressesSites()) {
                directory.withLock(() -> context.allSites().forEach(this::stop));
            } else {
                // These servers are still running if the user has killed all other processes of the sites.
                context.allSites().forEach(each -> each.cluster().faultServer().stop());
                stop(context);
            }
            return 0;
        }

        private void stop(CommandContext target) {
            LocalCluster cluster = target.cluster();
            ClusterDirectory stopped = target.directory();
            stopped.withLock(() -> {
                boolean wasRunning = cluster.isAnyRunning();
                cluster.stopAll();
                terminal.println(
                        wasRunning
                                ? "Stopped the cluster. Its data is kept in " + stopped.path() + "."
                                : "The cluster in " + stopped.path() + " is not running.");
            });
        }
    }

    @Command(
            name = "status",
            customSynopsis = "status",
            description = "Lists all processes. Exits with 1 unless all are ready.")
    static final class Status extends OnClusters {

        @Override
        int run() {
            return context.addressesSites()
                    ? new SitesReport(context).printStatus()
                    : new StatusReport(context).printStatus();
        }
    }
}
