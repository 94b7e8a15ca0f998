package io.trivet.local;

import io.trivet.local.tools.Cancellation;
import io.trivet.local.tools.CliSupport;
import io.trivet.local.tools.LocalPorts;
import io.trivet.local.tools.Terminal;
import io.trivet.local.tools.UserError;
import io.trivet.postgres.PostgresAccess;
import io.trivet.postgres.ProcessControl;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** The main class of {@code deploy/local}: dispatches all commands, and implements those that manage processes. */
public final class LocalCli {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    /** Enough for another command to start a worker, and well within the cleanup timeout of {@link Cancellation}. */
    private static final int MAX_LOCK_ATTEMPTS = 60;

    private static final Set<String> STARTING_COMMANDS = Set.of("up", "start", "add", "replace");
    private static final String LOG_LINES = "100";
    private static final String PORT_ADVICE = "Stop that program, or choose other ports with --port.";

    private final CommandContext context;
    private final LocalOptions options;
    private final ClusterDirectory directory;
    private final Terminal terminal;

    /** The exit code of a command and everything that it printed. */
    public record Result(int exitCode, String output) {
        public boolean succeeded() {
            return exitCode == 0;
        }

        /** Whether the command did not run because another command holds the cluster's lock. */
        public boolean isBusy() {
            return output.startsWith(ClusterDirectory.BUSY_MESSAGE);
        }
    }

    private LocalCli(CommandContext context) {
        this.context = context;
        this.options = context.options();
        this.directory = context.directory();
        this.terminal = context.terminal();
    }

    public static void main(String[] arguments) {
        CliSupport.runAndExit(cancellation -> run(
                programName(), List.of(arguments), Terminal.standard(), cancellation, NodeCommandLine.ofThisProcess()));
    }

    public static String programName() {
        return CliSupport.programName("deploy/local");
    }

    /** Runs a command in this JVM. Ctrl-C does not cancel it, so callers can use it while they clean up. */
    public static Result runCaptured(String program, List<String> arguments) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(output, true, StandardCharsets.UTF_8);
        int exitCode = run(
                program, arguments, new Terminal(stream, stream), new Cancellation(), NodeCommandLine.ofThisProcess());
        return new Result(exitCode, output.toString(StandardCharsets.UTF_8).strip());
    }

    /** Runs a command and returns its exit code. */
    static int run(
            String program,
            List<String> arguments,
            Terminal terminal,
            Cancellation cancellation,
            NodeCommandLine nodeCommandLine) {
        return CliSupport.reportErrors(terminal, program + " help", () -> {
            LocalOptions options = LocalOptions.parse(arguments);
            return new LocalCli(new CommandContext(options, program, terminal, cancellation, nodeCommandLine))
                    .dispatch();
        });
    }

    private int dispatch() {
        if (STARTING_COMMANDS.contains(options.command())) {
            BackgroundLauncher.ignoredSettingsWarning(System.getenv(), directory.settingsFile())
                    .ifPresent(terminal::printError);
        }
        int exitCode = 0;
        switch (options.command()) {
            case "up" -> up();
            case "down" -> down();
            case "status" -> exitCode = new StatusReport(context).printStatus();
            case "start" -> start();
            case "pause" -> signal("Paused", ProcessControl::pause);
            case "unpause" -> signal("Resumed", ProcessControl::unpause);
            case "kill" -> signal("Killed", process -> process.kill(ManagedProcess.STOP_TIMEOUT));
            case "logs" -> exitCode = logs();
            case "psql" -> exitCode = psql();
            case "add" -> new AddWorkerCommands(context).add();
            case "replace" -> new AddWorkerCommands(context).replace();
            case "drain" -> new RemoveWorkerCommands(context).drain();
            case "undrain" -> new RemoveWorkerCommands(context).undrain();
            case "remove" -> new RemoveWorkerCommands(context).remove();
            case "recover" -> new RecoverCommand(context).recover();
            case "help" -> terminal.print(LocalOptions.help(context.program(), ClusterDirectory.defaultPath()));
            default -> throw UserError.usage("Unknown command '" + options.command() + "'.");
        }
        return exitCode;
    }

    private void up() {
        directory.createOrVerify();
        directory.withLock(this::startCluster);
        if (!options.background()) {
            runInForeground();
        }
    }

    private void startCluster() {
        boolean isNew = directory.findSpec().isEmpty();
        ClusterSpec spec = directory
                .findSpec()
                .map(saved -> saved.with(options.overrides()).withRaisedReplicas())
                .orElseGet(() -> options.overrides().applyTo(ClusterSpec.DEFAULT));
        if (!isNew && context.cluster().isAnyRunning()) {
            throw new UserError("The cluster in " + directory.path() + " is already running. Check it with "
                    + context.hint("status") + " or stop it with " + context.hint("down")
                    + ". To start a second cluster, use --data and --port.");
        }
        ClusterSpec active = spec.withoutRemoved();
        long megabytesPerWorker = isNew ? ClusterDirectory.NEW_WORKER_MEGABYTES : ClusterDirectory.RESTART_MEGABYTES;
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
        terminal.print((isNew ? "Starting a new cluster in " : "Starting the cluster in ") + directory.path() + ":");
        List<String> removedWorkers = context.starter(cluster).startAll();
        ClusterSpec started = spec.markRemoved(removedWorkers);
        directory.writeSpec(started);
        new StatusReport(context).printWelcome(started);
    }

    private void runInForeground() {
        while (!context.cancellation().await(POLL_INTERVAL)) {
            if (!context.cluster().isAnyRunning()) {
                terminal.println("The cluster was stopped by another command.");
                context.cluster().faultServer().stop();
                return;
            }
        }
        terminal.println("\nStopping the cluster. Its data is kept; start it again with " + context.hint("up") + ".");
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

    private void down() {
        LocalCluster cluster = context.cluster();
        directory.withLock(() -> {
            boolean wasRunning = cluster.isAnyRunning();
            cluster.stopAll();
            terminal.println(
                    wasRunning
                            ? "Stopped the cluster. Its data is kept in " + directory.path() + "."
                            : "The cluster in " + directory.path() + " is not running.");
        });
    }

    private void start() {
        // Raise the replica count only while all controllers are stopped. A controller that kept the old count
        // would delete the new replicas once it became active.
        boolean raiseReplicas = context.cluster().nodes().stream()
                .noneMatch(node -> !node.spec().isWorker() && node.isRunning());
        ClusterSpec saved = directory.readSpec();
        LocalCluster cluster = context.cluster((raiseReplicas ? saved.withRaisedReplicas() : saved).withoutRemoved());
        List<ManagedProcess> processes = namedProcesses(cluster);
        ClusterStarter starter = context.starter(cluster);
        directory.withLock(() -> {
            if (raiseReplicas) {
                directory.writeSpec(directory.readSpec().withRaisedReplicas());
            }
            terminal.print("Starting:");
            starter.startWithoutWaiting(processes);
        });
        // Wait without the lock. Other workers must confirm a worker's database, and the user may have to start them.
        starter.awaitReady(processes);
        terminal.println("Ready.");
    }

    private void signal(String pastTense, Consumer<ProcessControl> action) {
        List<ManagedProcess> processes = namedProcesses(context.cluster());
        directory.withLock(() -> processes.forEach(process -> {
            action.accept(process.osProcess().orElseThrow(() -> notRunning(process)));
            terminal.println(pastTense + " " + process.name() + ".");
        }));
    }

    private List<ManagedProcess> namedProcesses(LocalCluster cluster) {
        return options.names().stream().map(cluster::process).toList();
    }

    private UserError notRunning(ManagedProcess process) {
        return new UserError(
                process.name() + " is not running. Start it with " + context.hint("start " + process.name()) + ".");
    }

    private int logs() {
        Path log = context.cluster().process(options.names().get(0)).log();
        List<String> command = new ArrayList<>(List.of("tail", "-n", LOG_LINES));
        command.addAll(options.passThroughArguments());
        command.add(log.toString());
        try {
            return runAttached(command, Map.of());
        } catch (IOException e) {
            throw new UserError("Cannot show the log because tail is not installed. The log file is " + log + ".");
        }
    }

    private int psql() {
        LocalCluster cluster = context.cluster();
        String name = options.names().get(0).replaceFirst("^pg", "w");
        PostgresProcess postgres = cluster.postgresOf(cluster.process(name).name())
                .orElseThrow(() -> UserError.usage(name + " is a controller. Only workers have a database."));
        if (!postgres.isRunning()) {
            throw notRunning(postgres);
        }
        PostgresAccess access = postgres.access();
        List<String> command = new ArrayList<>(List.of("psql", "-h", access.host(), "-p", access.port() + ""));
        command.addAll(List.of("-U", access.user(), "-d", access.database()));
        command.addAll(options.passThroughArguments());
        try {
            return runAttached(command, Map.of("PGPASSWORD", access.password()));
        } catch (IOException notInstalled) {
            return SqlPrompt.run(access, options.passThroughArguments(), terminal);
        }
    }

    /** Runs a program on this terminal and returns its exit code. */
    private static int runAttached(List<String> command, Map<String, String> environment) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        // Variables such as PGOPTIONS and PGSSLMODE are meant for the user's own servers.
        builder.environment().keySet().removeIf(name -> name.startsWith("PG"));
        builder.environment().putAll(environment);
        try {
            return builder.start().waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw UserError.interrupted("Interrupted.");
        }
    }
}
