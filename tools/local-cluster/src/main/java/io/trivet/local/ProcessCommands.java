package io.trivet.local;

import io.trivet.local.cluster.ClusterSpec;
import io.trivet.local.cluster.ClusterStarter;
import io.trivet.local.cluster.LocalCluster;
import io.trivet.local.cluster.ManagedProcess;
import io.trivet.local.cluster.PostgresProcess;
import io.trivet.local.tools.UserError;
import io.trivet.postgres.PostgresAccess;
import io.trivet.postgres.ProcessControl;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The commands that apply to single processes. */
final class ProcessCommands {

    private static final String NAMES = "A controller, worker or PostgreSQL server, such as c1, w2 or pg2.";

    private ProcessCommands() {}

    private static UserError notRunning(CommandContext context, ManagedProcess process) {
        return new UserError(
                process.name() + " is not running. Start it with " + context.hint("start " + process.name()) + ".");
    }

    abstract static class OnProcesses extends LocalCommand {

        @Parameters(arity = "1..*", paramLabel = "NAME", description = NAMES)
        List<String> names;

        final List<ManagedProcess> namedProcesses(LocalCluster cluster) {
            return names.stream().map(cluster::process).toList();
        }

        final int signal(String pastTense, Consumer<ProcessControl> action) {
            List<ManagedProcess> processes = namedProcesses(context.cluster());
            directory.withLock(() -> processes.forEach(process -> {
                action.accept(process.osProcess().orElseThrow(() -> notRunning(context, process)));
                terminal.println(pastTense + " " + process.name() + ".");
            }));
            return 0;
        }
    }

    @Command(name = "pause", customSynopsis = "pause NAME...", description = "Freezes processes (SIGSTOP).")
    static final class Pause extends OnProcesses {

        @Override
        int run() {
            return signal("Paused", ProcessControl::pause);
        }
    }

    @Command(name = "unpause", customSynopsis = "unpause NAME...", description = "Resumes paused processes.")
    static final class Unpause extends OnProcesses {

        @Override
        int run() {
            return signal("Resumed", ProcessControl::unpause);
        }
    }

    @Command(
            name = "kill",
            customSynopsis = "kill NAME...",
            description = "Kills processes (SIGKILL). Their data is kept.")
    static final class Kill extends OnProcesses {

        @Override
        int run() {
            return signal("Killed", process -> process.kill(ManagedProcess.STOP_TIMEOUT));
        }
    }

    @Command(
            name = "start",
            customSynopsis = "start NAME...",
            description = "Starts processes that were killed or paused, or that have left.")
    static final class Start extends OnProcesses {

        @Override
        int run() {
            warnOfIgnoredSettings();
            // Raise the replica count only while all controllers are stopped. A controller that kept the old count
            // would delete the new replicas once it became active.
            boolean raiseReplicas = context.cluster().nodes().stream()
                    .noneMatch(node -> node.spec().runsController() && node.isRunning());
            ClusterSpec saved = directory.readSpec();
            LocalCluster cluster =
                    context.cluster((raiseReplicas ? saved.withRaisedReplicas() : saved).withoutRemoved());
            List<ManagedProcess> processes = namedProcesses(cluster);
            ClusterStarter starter = context.starter(cluster);
            directory.withLock(() -> {
                if (raiseReplicas) {
                    directory.writeSpec(directory.readSpec().withRaisedReplicas());
                }
                terminal.print("Starting:");
                processes.forEach(starter::prepare);
                starter.startWithoutWaiting(processes);
            });
            // Wait without the lock, because the user may have to start the workers that confirm a database.
            starter.awaitReady(processes);
            terminal.println("Ready.");
            return 0;
        }
    }

    /** Passes all options that it does not know to another program. */
    abstract static class RunsProgram extends LocalCommand {

        /** Runs a program on this terminal and returns its exit code. */
        static int runAttached(List<String> command, Map<String, String> environment) throws IOException {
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

    @Command(
            name = "logs",
            customSynopsis = "logs NAME [-f]",
            description = "Shows the end of a log. With -f, follows it.")
    static final class Logs extends RunsProgram {

        private static final String LOG_LINES = "100";

        @Parameters(index = "0", paramLabel = "NAME", description = NAMES)
        String name;

        @Parameters(index = "1..*", paramLabel = "ARGS", description = "Options of tail, such as -f or -n 500.")
        List<String> arguments = new ArrayList<>();

        @Override
        int run() {
            Path log = context.cluster().process(name).log();
            List<String> command = new ArrayList<>(List.of("tail", "-n", LOG_LINES));
            command.addAll(arguments);
            command.add(log.toString());
            try {
                return runAttached(command, Map.of());
            } catch (IOException e) {
                throw new UserError("Cannot show the log because tail is not installed. The log file is " + log + ".");
            }
        }
    }

    @Command(name = "psql", customSynopsis = "psql WORKER [ARGS]", description = "Runs psql on a worker's database.")
    static final class Psql extends RunsProgram {

        @Parameters(index = "0", paramLabel = "WORKER", description = "A worker, such as w2.")
        String worker;

        @Parameters(index = "1..*", paramLabel = "ARGS", description = "Options of psql, such as -c STATEMENT.")
        List<String> arguments = new ArrayList<>();

        @Override
        int run() {
            LocalCluster cluster = context.cluster();
            String name = worker.replaceFirst("^pg", "w");
            PostgresProcess postgres = cluster.postgresOf(cluster.process(name).name())
                    .orElseThrow(() -> UserError.usage(name + " is a controller. Only workers have a database."));
            if (!postgres.isRunning()) {
                throw notRunning(context, postgres);
            }
            PostgresAccess access = postgres.access();
            List<String> command = new ArrayList<>(List.of("psql", "-h", access.host(), "-p", access.port() + ""));
            command.addAll(List.of("-U", access.user(), "-d", access.database()));
            command.addAll(arguments);
            String schema = directory.extraSettings(context.worker(name)).getString("POSTGRES_SCHEMA", "public");
            String options = "-c search_path=" + schema + " " + System.getenv().getOrDefault("PGOPTIONS", "");
            try {
                return runAttached(command, Map.of("PGPASSWORD", access.password(), "PGOPTIONS", options));
            } catch (IOException notInstalled) {
                throw new UserError(
                        "psql is not installed. Install it, or connect another client to this URL:\n" + access.url());
            }
        }
    }
}
