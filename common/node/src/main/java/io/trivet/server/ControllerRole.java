package io.trivet.server;

import io.trivet.membership.ClusterMembership;
import io.trivet.settings.Configuration;
import io.trivet.settings.SettingGroup;
import io.vertx.core.Vertx;
import java.util.List;

/**
 * The work of a controller. It runs in a node of its own, or in a worker's node, whose ports and heartbeats it then
 * shares. Either way, it reaches all workers only through messages. Use it on the node's main event loop.
 */
public interface ControllerRole extends AdminCommandHandler {
    /** Call this once the node has joined the cluster. */
    void start();

    /** The age of this controller's candidacy, for the node's heartbeats. */
    long eligibleForMillis();

    /** Lets another controller take over at the next heartbeat, without waiting for a timeout. */
    void withdraw();

    void stop();

    /** Adds a controller to a node before that node listens. */
    @FunctionalInterface
    interface Factory {
        ControllerRole create(ClusterMembership membership, GatewayServer gateway);
    }

    /** Lets the worker's module use the controller's module without depending on it. */
    interface Provider {
        String VERTICLE = "io.trivet.controller.ControllerVerticle";

        static Provider load() {
            try {
                return (Provider) Class.forName(VERTICLE).getConstructor().newInstance();
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("Cannot create the controller", e);
            }
        }

        List<SettingGroup> settingGroups();

        Factory controllerFactory(Vertx vertx, Configuration configuration);
    }
}
