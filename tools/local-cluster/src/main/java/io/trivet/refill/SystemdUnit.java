package io.trivet.refill;

import io.trivet.server.NodeServer;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/** The unit of a node. All methods block, within the unit's own time limits. */
record SystemdUnit(String name) {
    /** The status line follows the cluster with a delay of a few seconds. */
    private static final int NEEDED_SECONDS = 8;

    /** Also true while systemd keeps restarting a node that fails. */
    boolean isStarted() throws IOException {
        return property("ActiveState").startsWith("activ");
    }

    /** Fails without stopping the node if a quorum needs it. */
    void stop(Vertx vertx) throws IOException, InterruptedException {
        for (int second = 0; isStarted() && property("StatusText").contains(NodeServer.NEEDED); second++) {
            if (second == NEEDED_SECONDS) {
                throw new IllegalStateException(NodeServer.NEEDED
                        + ", so it keeps running. Start the other workers, or wait for an earlier refill to finish");
            }
            vertx.timer(1, TimeUnit.SECONDS).await();
        }
        if (!run("stop")) {
            throw new IllegalStateException("the unit did not stop. Check --unit, and run this command as root");
        }
    }

    /** Returns whether the node has started. */
    boolean start() throws IOException, InterruptedException {
        return run("start");
    }

    private boolean run(String action) throws IOException, InterruptedException {
        return new ProcessBuilder("systemctl", action, "--", name)
                        .inheritIO()
                        .start()
                        .waitFor()
                == 0;
    }

    private String property(String property) throws IOException {
        Process show = new ProcessBuilder("systemctl", "show", "--value", "--property", property, "--", name).start();
        return new String(show.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
