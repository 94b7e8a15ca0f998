package io.trivet.server;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.trivet.settings.HttpListenerSettings;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command {@code trivet server}. Local clusters, containers and services all start their nodes through it. */
@Command(
        name = "trivet server",
        description = "Runs one node until it is stopped.",
        sortOptions = false,
        footer = {
            "%nEnvironment variables such as TRIVET_NAME override the file's settings.",
            "Java gets the options in conf/jvm.options, and then those in JAVA_OPTS.",
            "'trivet server --optimize' only creates the class archive that speeds up a start.",
            "%nExamples:",
            "  trivet server --dev",
            "  trivet server --config /etc/trivet/node.json",
            "  trivet server --config /etc/trivet/node.json --check",
            "  trivet server worker --config /etc/trivet/worker.json",
            "%nExit codes:",
            "   2 wrong usage, or --check has found a mistake",
            "   3 the node needs an operator; do not restart it automatically",
            "  15 the node could not start"
        })
public final class NodeMain implements Callable<Integer> {
    /** The code that the launchers of Vert.x use. */
    public static final int EXIT_START_FAILED = 15;

    private static final Map<String, String> VERTICLES =
            Map.of("worker", "io.trivet.worker.WorkerVerticle", "controller", ControllerProvider.VERTICLE);
    private static final long STOP_TIMEOUT_MINUTES = 2;

    /** A restarted container may get a new address. */
    private static final int DNS_CACHE_SECONDS = 2;

    @Spec
    private CommandSpec spec;

    @Parameters(
            arity = "0..1",
            paramLabel = "ROLE",
            description =
                    "worker, controller, or the class name of your own verticle. Without a role, the node is both a"
                            + " worker and a controller.")
    private String role;

    @Option(
            names = "--dev",
            description = "Runs a whole cluster in this one node, for development. It needs no settings. Its data is"
                    + " temporary unless you set DATA_DIR.")
    private boolean dev;

    @Option(
            names = "--consul",
            description = "Also serves Consul's key-value API, on port 8500 unless you set CONSUL_PORT.")
    private boolean consul;

    @Option(
            names = "--check",
            description = "Only checks the settings and the files that they name. Run it as the node's user."
                    + " The node may be running.")
    private boolean check;

    @Option(names = "--config", paramLabel = "FILE", description = "A JSON file with the node's settings.")
    private Path settingsFile;

    @Option(
            names = "--event-loops",
            paramLabel = "N",
            description = "The most event loops to use (default: 1 with up to two cores, otherwise two for each core)."
                    + " If several nodes share few cores, 1 is faster.")
    private int eventLoops =
            Runtime.getRuntime().availableProcessors() <= 2 ? 1 : VertxOptions.DEFAULT_EVENT_LOOP_POOL_SIZE;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Shows this help.")
    private boolean help;

    private Optional<DevelopmentMode> development = Optional.empty();

    public static void main(String[] arguments) {
        // Java has no option that makes this limit follow the heap. Netty reads it when its first class is loaded.
        System.getProperties()
                .putIfAbsent(
                        "io.netty.maxDirectMemory",
                        Long.toString(Runtime.getRuntime().maxMemory() / 2));
        NodeMain command = new NodeMain();
        int code = new CommandLine(command)
                .setExpandAtFiles(false)
                .setParameterExceptionHandler(NodeMain::reportWrongUsage)
                .execute(arguments);
        // After a successful start, the threads of Vert.x keep the process alive.
        if (code != 0 || command.check) {
            System.exit(code);
        }
    }

    /** Leaves out the help, which would push the reason out of the last lines of a service's log. */
    private static int reportWrongUsage(ParameterException wrong, String[] arguments) {
        PrintWriter errors = wrong.getCommandLine().getErr();
        errors.println(wrong.getMessage());
        CommandLine.UnmatchedArgumentException.printSuggestions(wrong, errors);
        errors.println("See 'trivet server --help'.");
        return CommandLine.ExitCode.USAGE;
    }

    @Override
    public Integer call() {
        if (eventLoops < 1) {
            throw wrongUsage("--event-loops must be at least 1.");
        }
        Deployable verticle = createVerticle();
        development = dev ? Optional.of(new DevelopmentMode(readSettings())) : Optional.empty();
        if (development.filter(DevelopmentMode::hasClusterPort).isPresent()) {
            throw wrongUsage("A node with --dev cannot join other nodes. Remove CLUSTER_PORT, or leave out --dev.");
        }
        DeploymentOptions deployment = new DeploymentOptions()
                .setConfig(development.map(DevelopmentMode::settings).orElseGet(this::readSettings));
        Vertx vertx = Vertx.vertx(new VertxOptions()
                .setPreferNativeTransport(true)
                .setEventLoopPoolSize(eventLoops)
                .setAddressResolverOptions(new AddressResolverOptions().setCacheMaxTimeToLive(DNS_CACHE_SECONDS)));
        if (check && verticle instanceof NodeVerticle node) {
            return check(vertx, node, deployment);
        }
        Future<String> deployed = vertx.deployVerticle(verticle, deployment);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(vertx, verticle, deployed), "trivet-stop"));
        if (!awaitStart(deployed)) {
            if (!dev && role == null && settingsFile == null && System.getenv("TRIVET_NAME") == null) {
                spec.commandLine()
                        .getErr()
                        .println("Pass the node's settings with --config FILE."
                                + " To try Trivet without settings, run: trivet server --dev");
            }
            return EXIT_START_FAILED;
        }
        if (verticle instanceof NodeVerticle node) {
            development.ifPresent(mode -> mode.greetWhenReady(
                    vertx, node.server().gateway(), spec.commandLine().getOut()));
            SystemdNotifier.startIfAsked(vertx, node.server());
        }
        return 0;
    }

    /** The modules of the verticles depend on this one, so only their names are known here. */
    private Deployable createVerticle() {
        if (dev && role != null) {
            throw wrongUsage("--dev runs both roles. Leave out '" + role + "'.");
        }
        if (check && role != null && !VERTICLES.containsKey(role)) {
            throw wrongUsage("--check works only for the roles worker and controller, and without a role.");
        }
        try {
            return role != null
                    ? verticleClass(role).getConstructor().newInstance()
                    : verticleClass("worker")
                            .getConstructor(ControllerProvider.class)
                            .newInstance(ControllerProvider.load());
        } catch (ClassNotFoundException | ClassCastException e) {
            throw wrongUsage("Unknown role '" + role + "'. Use worker or controller, or no role for both.");
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot create the verticle", e);
        }
    }

    private static Class<? extends Deployable> verticleClass(String name) throws ClassNotFoundException {
        return Class.forName(VERTICLES.getOrDefault(name, name)).asSubclass(Deployable.class);
    }

    private int check(Vertx vertx, NodeVerticle node, DeploymentOptions deployment) {
        if (!awaitStart(vertx.deployVerticle(node.checkOnly(), deployment))) {
            return CommandLine.ExitCode.USAGE;
        }
        spec.commandLine().getOut().println("The settings are valid.");
        return 0;
    }

    private static boolean awaitStart(Future<String> deployed) {
        deployed.otherwiseEmpty().await();
        if (deployed.failed()) {
            ServerStartup.logFailure(deployed.cause());
        }
        return deployed.succeeded();
    }

    private JsonObject readSettings() {
        JsonObject defaults =
                consul ? JsonObject.of("CONSUL_PORT", HttpListenerSettings.USUAL_CONSUL_PORT) : new JsonObject();
        return defaults.mergeIn(readSettingsFile(spec.commandLine(), settingsFile));
    }

    /** @param file null if the command has no {@code --config} */
    public static JsonObject readSettingsFile(CommandLine command, Path file) {
        try {
            return file == null ? new JsonObject() : new JsonObject(Files.readString(file));
        } catch (IOException e) {
            throw new ParameterException(command, "Cannot read " + file + " (" + e + ").");
        } catch (DecodeException e) {
            // The parser's message can quote a password.
            String place = e.getCause() instanceof JsonProcessingException cause && cause.getLocation() != null
                    ? " The mistake is in or before line " + cause.getLocation().getLineNr() + "."
                    : "";
            throw new ParameterException(command, file + " is not a valid JSON object." + place);
        }
    }

    private ParameterException wrongUsage(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    /** Lets a start end first. Otherwise its next step would fail on the closed event loops. */
    private void stop(Vertx vertx, Deployable verticle, Future<String> deployed) {
        try {
            deployed.otherwiseEmpty().await(STOP_TIMEOUT_MINUTES, TimeUnit.MINUTES);
            if (deployed.succeeded() && verticle instanceof NodeVerticle node) {
                node.server().gateway().leaveBeforeStop().await(STOP_TIMEOUT_MINUTES, TimeUnit.MINUTES);
            }
            vertx.close().await(STOP_TIMEOUT_MINUTES, TimeUnit.MINUTES);
            development.ifPresent(mode -> mode.deleteTemporaryData(vertx.fileSystem()));
        } catch (TimeoutException late) {
            LoggerFactory.getLogger(NodeMain.class)
                    .error("The node did not stop within {} minutes. It exits anyway.", STOP_TIMEOUT_MINUTES);
        }
    }
}
