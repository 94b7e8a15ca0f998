package io.trivet.server;

import io.trivet.distribution.VertxCli;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one verticle of a local cluster until the process is stopped. The launcher of Vert.x does the same, but takes
 * half a second longer. It builds a command line parser, and verifies every signed jar on the class path.
 */
public final class NodeMain {
    private static final Logger LOG = LoggerFactory.getLogger(NodeMain.class);
    private static final long STOP_TIMEOUT_MINUTES = 2;

    /** Enough for every lane to get its own loop. A loop starts its thread only when it is used. */
    private static final int MAX_EVENT_LOOPS = 72;

    private NodeMain() {}

    /** The arguments are the verticle's class name and, optionally, a JSON file with its settings. */
    public static void main(String[] arguments) throws IOException {
        JsonObject settings = new JsonObject(arguments.length > 1 ? Files.readString(Path.of(arguments[1])) : "{}");
        Vertx vertx = Vertx.vertx(
                new VertxOptions().setPreferNativeTransport(true).setEventLoopPoolSize(eventLoops(settings)));
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(vertx), "trivet-stop"));
        Future<String> deployed = vertx.deployVerticle(arguments[0], new DeploymentOptions().setConfig(settings));
        deployed.otherwiseEmpty().await();
        if (deployed.failed()) {
            LOG.error("The node could not start", deployed.cause());
            System.exit(VertxCli.EXIT_DEPLOYMENT_FAILED);
        }
    }

    /** All nodes share a few cores, so one event loop per node is faster, unless the user asks for several lanes. */
    private static int eventLoops(JsonObject settings) {
        boolean oneLane =
                String.valueOf(settings.getValue("STORAGE_THREADS", 1)).equals("1");
        return oneLane ? 1 : MAX_EVENT_LOOPS;
    }

    private static void stop(Vertx vertx) {
        try {
            vertx.close().await(STOP_TIMEOUT_MINUTES, TimeUnit.MINUTES);
        } catch (TimeoutException late) {
            LOG.error("The node did not stop within {} minutes. It exits anyway.", STOP_TIMEOUT_MINUTES);
        }
    }
}
