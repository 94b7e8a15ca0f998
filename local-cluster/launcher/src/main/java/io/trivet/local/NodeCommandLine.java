package io.trivet.local;

import io.trivet.server.NodeMain;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Builds the command line that starts a node's JVM.
 *
 * @param java the path of the Java executable
 * @param archive the class data sharing archive that {@link ClassArchiveVerticle} has produced
 */
record NodeCommandLine(
        String java, String classPath, Optional<String> archive, String workerVerticle, String controllerVerticle) {
    /** Sized so that five nodes and four PostgreSQL servers fit on a small laptop. */
    private static final List<String> JVM_OPTIONS = List.of(
            // Some of these options exist only on some platforms and Java versions.
            "-XX:+IgnoreUnrecognizedVMOptions",
            "-XX:+UseSerialGC",
            // Start with a large heap. Each growth needs a full collection, which takes up to 300 ms.
            "-Xms128m",
            "-Xmx192m",
            "-XX:MetaspaceSize=64m",
            // Most objects live for one operation, so a large young generation means fewer collections.
            "-Xmn40m",
            "-XX:MaxDirectMemorySize=96m",
            // Reduces TLB misses, which are frequent when processes share a core.
            "-XX:+UseTransparentHugePages",
            // Netty's default allocator is slightly slower for short messages.
            "-Dio.netty.allocator.type=pooled",
            "-Xss512k",
            "-XX:-UsePerfData",
            "-XX:+ExitOnOutOfMemoryError");

    /**
     * With its defaults, the optimizing compiler (C2) of five nodes takes half of two cores for minutes. With these
     * options it finishes in about a minute, and its code is about as fast.
     */
    private static final List<String> COMPILER_OPTIONS = List.of(
            // Compile rare branches too. Otherwise Java discards its hot code exactly when another node fails.
            "-XX:PerMethodTrapLimit=0",
            // Deep inlining compiles the same methods of Netty and Vert.x again for each of their callers.
            "-XX:MaxInlineLevel=4",
            "-XX:FreqInlineSize=50",
            "-XX:InlineSmallCode=500",
            // A node has few hot loops, and most of its objects escape into futures.
            "-XX:-DoEscapeAnalysis",
            "-XX:-OptimizeStringConcat",
            "-XX:LoopOptsCount=5",
            "-XX:LoopUnrollLimit=0",
            "-XX:-UseSuperWord",
            "-XX:-PartialPeelLoop",
            "-XX:-LoopUnswitching",
            // Code runs at half speed while it is profiled for C2. So profile few methods at a time, and only briefly.
            "-XX:Tier3DelayOn=0",
            "-XX:Tier3DelayOff=0",
            "-XX:Tier2InvokeNotifyFreqLog=13",
            "-XX:Tier4InvocationThreshold=400",
            "-XX:Tier4MinInvocationThreshold=100",
            "-XX:Tier4CompileThreshold=2000");

    /** From Java 24 on, Netty is slower without this option, and Hazelcast causes a warning at every start. */
    private static final List<String> UNSAFE_ACCESS_OPTIONS =
            Runtime.version().feature() < 24 ? List.of() : List.of("--sun-misc-unsafe-memory-access=allow");

    /** Uses the Java installation and class path of the current JVM. */
    static NodeCommandLine ofThisProcess() {
        return ofThisProcess("io.trivet.worker.WorkerVerticle", "io.trivet.controller.ControllerVerticle");
    }

    static NodeCommandLine ofThisProcess(String workerVerticle, String controllerVerticle) {
        String classPath = Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Optional<String> archive = Optional.ofNullable(System.getProperty("trivet.archive"));
        return new NodeCommandLine(java, classPath, archive, workerVerticle, controllerVerticle);
    }

    List<String> forNode(NodeSpec node, Path settings) {
        List<String> command = new ArrayList<>(List.of(java));
        // This marker identifies the process. It comes first because the system may truncate long command lines.
        command.add("-Dtrivet.node=" + settings);
        command.addAll(JVM_OPTIONS);
        command.addAll(COMPILER_OPTIONS);
        command.addAll(UNSAFE_ACCESS_OPTIONS);
        // The JVM ignores an incompatible archive. That only slows down the start, so hide the warning.
        archive.ifPresent(file -> command.addAll(List.of("-XX:SharedArchiveFile=" + file, "-Xlog:cds*=off")));
        command.addAll(List.of("-cp", classPath, NodeMain.class.getName()));
        command.addAll(List.of(node.isWorker() ? workerVerticle : controllerVerticle, settings.toString()));
        return command;
    }
}
