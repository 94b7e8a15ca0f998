package io.trivet.deploy.local;

import io.trivet.deploy.tools.Cancellation;
import io.trivet.deploy.tools.LocalPorts;
import io.trivet.deploy.tools.Terminal;
import io.trivet.deploy.tools.UserError;
import io.trivet.postgres.LocalProcess;
import io.trivet.postgres.PostgresException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** What deploy/local can be told to do. */
public final class LocalCli {
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);
    /** Longer than a worker takes to start; a process that is to end has two minutes for everything. */
    private static final int MOST_LOOKS = 60;

    private static final long MEGABYTES_LATER = 20;
    private static final String OTHER_PORTS = "End that program, or choose other ports with --port.";
    private static final Set<String> KNOWN = Set.of(
            "up", "status", "pause", "unpause", "kill", "start", "logs", "psql", "down", "help", "add", "drain",
            "undrain", "remove", "replace", "recover");

    private final String program;
    private final Terminal terminal;
    private final Cancellation interruption;
    private final NodeCommandLine nodes;

    LocalCli(String program, Terminal terminal, Cancellation interruption, NodeCommandLine nodes) {
        this.program = program;
        this.terminal = terminal;
        this.interruption = interruption;
        this.nodes = nodes;
    }

    /** Those of the product. */
    public static LocalCli of(String program, Terminal terminal, Cancellation interruption) {
        return new LocalCli(program, terminal, interruption, NodeCommandLine.ofThisProcess());
    }

    /** Where a cluster lies for which no other place was said. */
    public static Path usualDirectory() {
        return ClusterDirectory.usual();
    }

    /** The exit code. */
    public int run(List<String> arguments) {
        try {
            LocalOptions options = LocalOptions.parse(arguments);
            if (!KNOWN.contains(options.command())) {
                throw UserError.usage("There is no command '" + options.command() + "'.");
            }
            return run(options);
        } catch (UserError e) {
            terminal.refuse(e.getMessage());
            if (e.exitCode() == UserError.EXIT_USAGE) {
                terminal.refuse("Try " + program + " help.");
            }
            return e.exitCode();
        } catch (PostgresException e) {
            terminal.refuse(e.getMessage());
            return 1;
        }
    }

    private int run(LocalOptions options) {
        CommandContext work = new CommandContext(options, program, terminal, interruption, nodes);
        switch (options.command()) {
            case "up" -> up(work);
            case "down" -> down(work);
            case "start" -> start(work);
            case "pause" -> signal(work, "is paused", LocalProcess::pause);
            case "unpause" -> signal(work, "goes on", LocalProcess::unpause);
            case "kill" -> signal(work, "is killed", process -> process.kill(ManagedProcess.STOP_TIMEOUT));
            case "add" -> new AddWorkerCommands(work).add();
            case "replace" -> new AddWorkerCommands(work).replace();
            case "drain" -> new RemoveWorkerCommands(work).drain();
            case "undrain" -> new RemoveWorkerCommands(work).undrain();
            case "remove" -> new RemoveWorkerCommands(work).remove();
            case "help" -> terminal.add(Help.text(program, ClusterDirectory.usual()));
            default -> {
                return ask(work);
            }
        }
        return 0;
    }

    /** Those whose exit code says something. */
    private int ask(CommandContext work) {
        LocalOptions options = work.options();
        return switch (options.command()) {
            case "status" -> StatusReport.say(work);
            case "recover" -> new RecoverCommand(work).recover();
            case "logs" ->
                Foreign.tail(work.cluster().process(options.names().get(0)).log(), options.operands());
            default -> Foreign.psql(postgres(work), options.operands(), terminal);
        };
    }

    // ---------------------------------------------------------------- all of it

    private void up(CommandContext work) {
        work.home().open();
        work.home().withLock(() -> launch(work, work.home()));
        if (!work.options().background()) {
            stay(work);
        }
    }

    private void launch(CommandContext work, ClusterDirectory home) {
        LocalOptions options = work.options();
        boolean isNew = home.findSpec().isEmpty();
        ClusterSpec plan = home.findSpec()
                .map(known -> known.with(options.overrides()).withRaisedReplicas())
                .orElseGet(() -> options.overrides().applyTo(ClusterSpec.DEFAULT));
        if (!isNew && work.cluster().isAnyRunning()) {
            throw new UserError("The cluster in " + home.path() + " runs already. See '" + work.again()
                    + " status'; 'down' ends it. For another one give --data and --port.");
        }
        ClusterSpec present = plan.withoutRemoved();
        home.checkFreeSpace(present.workers().size() * (isNew ? ClusterDirectory.MEGABYTES_AT_FIRST : MEGABYTES_LATER));
        if (!isNew) {
            // One that is left over from parts that were killed one by one.
            work.cluster(plan).stopSwitchboard();
        }
        LocalPorts.mustBeFree(present.nodes(), OTHER_PORTS, interruption);
        LocalPorts.mustBeFree(plan.switchboardPort(), "the console's switchboard", OTHER_PORTS, interruption);
        home.keep(plan);
        terminal.add((isNew ? "Starting a new cluster in " : "Starting the cluster in ") + home.path() + ":");
        // Those that turn out to be removed from the cluster are not even tried the next time.
        ClusterSpec started =
                plan.markRemoved(work.launch(work.cluster(present)).all());
        home.keep(started);
        terminal.add(Help.ready(started, work.again(), options.background()));
    }

    /** Until somebody ends it here or elsewhere. Workers may come and go meanwhile. */
    private void stay(CommandContext work) {
        while (!interruption.await(BETWEEN_LOOKS)) {
            if (!work.cluster().isAnyRunning()) {
                terminal.say("The cluster was ended elsewhere.");
                work.cluster().stopSwitchboard();
                return;
            }
        }
        terminal.say("%nEnding the cluster. Its data stays: %s starts it again.", work.again());
        end(work);
    }

    /** After any other command, such as 'add': what that has not started yet would go on by itself. */
    private void end(CommandContext work) {
        Runnable all = () -> work.cluster().stopAll();
        for (int look = 0; look < MOST_LOOKS; look++) {
            if (work.home().tryWithLock(all)) {
                return;
            }
            if (look == 0) {
                terminal.say("Another command is at work on it; waiting for its end.");
            }
            // Not by our own, which has come already.
            new Cancellation().await(BETWEEN_LOOKS);
        }
        all.run();
    }

    private void down(CommandContext work) {
        LocalCluster cluster = work.cluster();
        work.home().withLock(() -> {
            boolean ran = cluster.isAnyRunning();
            cluster.stopAll();
            terminal.say(
                    ran ? "Ended. The data stays in %s." : "Nothing of the cluster in %s runs.",
                    work.home().path());
        });
    }

    // ---------------------------------------------------------------- a part

    private void start(CommandContext work) {
        ClusterDirectory home = work.home();
        // If workers have come, controllers can be told of more copies. Only all of them: one that went on with the old
        // number would take the copies away again when it is in charge.
        boolean areTold = work.cluster().nodes().stream().noneMatch(LocalCli::isControllerThatRuns);
        ClusterSpec known = home.readSpec();
        LocalCluster cluster = work.cluster((areTold ? known.withRaisedReplicas() : known).withoutRemoved());
        List<ManagedProcess> parts =
                work.options().names().stream().map(cluster::process).toList();
        ClusterStarter launch = work.launch(cluster);
        home.withLock(() -> {
            if (areTold) {
                home.keep(home.readSpec().withRaisedReplicas());
            }
            terminal.add("Starting:");
            launch.begin(parts);
        });
        // Others may have to be started before these are ready: a worker is vouched for by the rest.
        launch.finish(parts);
    }

    private static boolean isControllerThatRuns(ManagedProcess part) {
        return part instanceof NodeProcess node && !node.member().isWorker() && node.isRunning();
    }

    private void signal(CommandContext work, String done, Consumer<LocalProcess> action) {
        LocalCluster cluster = work.cluster();
        List<ManagedProcess> parts =
                work.options().names().stream().map(cluster::process).toList();
        work.home()
                .withLock(() -> parts.forEach(part -> {
                    action.accept(part.osProcess().orElseThrow(() -> new UserError(part.name() + " does not run.")));
                    terminal.say("%s %s.", part.name(), done);
                }));
    }

    private PostgresProcess postgres(CommandContext work) {
        LocalCluster cluster = work.cluster();
        String name = work.options().names().get(0).replaceFirst("^pg", "w");
        return cluster.postgresOf(cluster.process(name).name())
                .orElseThrow(() -> UserError.usage(name + " has no PostgreSQL: only workers have."));
    }
}
