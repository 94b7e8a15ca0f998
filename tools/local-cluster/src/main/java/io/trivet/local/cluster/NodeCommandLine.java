package io.trivet.local.cluster;

import io.trivet.server.NodeMain;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Builds the command line that starts a node as {@code trivet server} does. The test kit does not have that script.
 *
 * @param java the path of the Java executable
 */
public record NodeCommandLine(String java, String classPath, String workerRole, String controllerRole) {
    /** Names the file {@code conf/jvm.options}. Without it, the nodes get the original of that file. */
    private static final String FILE_PROPERTY = "trivet.jvm.file";

    /** Holds the JVM option for the class archive that {@code ClassArchiveVerticle} has produced. */
    private static final String ARCHIVE_PROPERTY = "trivet.jvm.archive";

    /** Holds further JVM options, separated by spaces. */
    private static final String TUNING_PROPERTY = "trivet.jvm.tuning";

    /** Five nodes and four PostgreSQL servers must fit on a small laptop. */
    private static final String HEAP = "-Xmx192m";

    /** Enough for every lane to get its own loop. A loop starts its thread only when it is used. */
    private static final int MAX_EVENT_LOOPS = 72;

    /** Uses the Java installation and class path of the current JVM. */
    public static NodeCommandLine ofThisProcess() {
        return ofThisProcess("worker", "controller");
    }

    public static NodeCommandLine ofThisProcess(String workerRole, String controllerRole) {
        String classPath = Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return new NodeCommandLine(java, classPath, workerRole, controllerRole);
    }

    List<String> forNode(NodeSpec node, Path settingsFile, JsonObject settings) throws IOException {
        List<String> command = startJvm("-Dtrivet.node=" + settingsFile, HEAP);
        command.add(NodeMain.class.getName());
        if (node.role() != NodeSpec.Role.BOTH) {
            command.add(node.isWorker() ? workerRole : controllerRole);
        }
        command.addAll(List.of("--config=" + settingsFile, "--event-loops=" + eventLoops(settings)));
        return command;
    }

    /**
     * Returns the command up to the main class. The new JVM starts its own children with the same options.
     *
     * @param marker identifies the process. It comes first because the system may truncate long command lines.
     */
    List<String> startJvm(String marker, String heap) throws IOException {
        List<String> command = new ArrayList<>(List.of(java, marker, heap));
        command.addAll(optionsInFile());
        // The JVM ignores an incompatible archive. That only slows down the start, so hide the warning.
        property(ARCHIVE_PROPERTY).ifPresent(option -> command.addAll(List.of(option, "-Xlog:cds*=off,aot*=off")));
        property(TUNING_PROPERTY).ifPresent(options -> command.addAll(List.of(options.split("\\s+"))));
        for (String name : List.of(FILE_PROPERTY, ARCHIVE_PROPERTY, TUNING_PROPERTY)) {
            property(name).ifPresent(value -> command.add("-D" + name + "=" + value));
        }
        command.addAll(List.of("-cp", classPath));
        return command;
    }

    private static Optional<String> property(String name) {
        return Optional.ofNullable(System.getProperty(name)).map(String::strip).filter(value -> !value.isEmpty());
    }

    private static List<String> optionsInFile() throws IOException {
        String installed = System.getProperty(FILE_PROPERTY);
        try (InputStream file = installed == null
                ? NodeMain.class.getResourceAsStream("jvm.options")
                : Files.newInputStream(Path.of(installed))) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> line.strip().replace("\"", ""))
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .toList();
        }
    }

    /** All nodes share a few cores, so one event loop per node is faster, unless the user asks for several lanes. */
    private static int eventLoops(JsonObject settings) {
        return String.valueOf(settings.getValue("STORAGE_THREADS", 1)).equals("1") ? 1 : MAX_EVENT_LOOPS;
    }
}
