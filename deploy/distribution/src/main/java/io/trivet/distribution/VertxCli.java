package io.trivet.distribution;

import io.trivet.server.NodeMain;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Launcher;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;

/**
 * The {@code vertx} command, with a failing exit code if the verticle does not start. The standard command exits with
 * 0, which a supervisor would take for success.
 */
public final class VertxCli extends Launcher {
    public static void main(String[] arguments) {
        new VertxCli().dispatch(arguments);
    }

    /** Vert.x falls back to NIO on platforms without a native transport. */
    @Override
    public void beforeStartingVertx(VertxOptions options) {
        options.setPreferNativeTransport(true);
    }

    @Override
    public void handleDeployFailed(Vertx vertx, String verticle, DeploymentOptions options, Throwable cause) {
        vertx.close().onComplete(closed -> System.exit(NodeMain.EXIT_START_FAILED));
    }
}
