package io.trivet.cli.connection;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import java.util.concurrent.CompletableFuture;

/** Starts Vert.x on a second thread while the main thread parses the arguments. Both take a similar time. */
public final class CliRuntime implements AutoCloseable {
    private final CompletableFuture<Vertx> vertx;

    private CliRuntime(CompletableFuture<Vertx> vertx) {
        this.vertx = vertx;
    }

    /** Turns off features that slow down the start and that a short program does not need. */
    public static void configureLibraries() {
        System.setProperty("picocli.converters.excludes", "java\\.(sql|time)\\..*");
        System.setProperty("picocli.disable.closures", "true");
        // The nodes' Logback may be on the class path. It starts slowly, and writes to standard output.
        System.setProperty("slf4j.provider", "org.slf4j.helpers.NOP_FallbackServiceProvider");
        System.setProperty("slf4j.internal.verbosity", "WARN");
        System.setProperty("vertx.disableDnsResolver", "true");
        System.setProperty("io.netty.jfr.enabled", "false");
        System.setProperty("io.netty.noUnsafe", "true");
        System.setProperty("io.netty.ignoreMaxDirectMemorySize", "true");
        System.setProperty("io.netty.leakDetection.level", "disabled");
        System.setProperty("io.netty.machineId", "00:00:00:00:00:01");
        System.setProperty("io.netty.processId", "1");
    }

    public static CliRuntime start() {
        return new CliRuntime(CompletableFuture.supplyAsync(
                CliRuntime::createVertx, task -> new Thread(task, "vertx-startup").start()));
    }

    private static Vertx createVertx() {
        return Vertx.vertx(new VertxOptions()
                .setEventLoopPoolSize(1)
                // A command that was suspended with Ctrl-Z must not report blocked threads.
                .setBlockedThreadCheckInterval(Integer.MAX_VALUE)
                .setFileSystemOptions(new FileSystemOptions()
                        .setClassPathResolvingEnabled(false)
                        .setFileCachingEnabled(false)));
    }

    public Vertx vertx() {
        return vertx.join();
    }

    /** Java would delay its exit by 300 ms for an event loop that is still running. */
    @Override
    public void close() {
        vertx().close()
                .otherwiseEmpty()
                .toCompletionStage()
                .toCompletableFuture()
                .join();
    }
}
