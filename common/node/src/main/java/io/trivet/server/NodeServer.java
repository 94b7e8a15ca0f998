package io.trivet.server;

import io.vertx.core.Future;

/** Starts and stops one node. Use it on the node's main event loop. */
public interface NodeServer {
    /** Part of the unit's status line, where {@code trivet refill} looks for it. */
    String NEEDED = "a quorum needs this node";

    GatewayServer gateway();

    /** Any thread may call this. */
    default boolean isNeeded() {
        return false;
    }

    /** Reads the files that the settings name, and fails if one is unusable. It opens no port and changes nothing. */
    Future<?> loadFiles();

    Future<Void> start();

    Future<Void> stop();
}
