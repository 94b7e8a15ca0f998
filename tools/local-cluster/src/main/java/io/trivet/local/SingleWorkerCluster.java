package io.trivet.local;

import io.trivet.local.tools.LocalPorts;
import io.trivet.postgres.PostgresAccess;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/**
 * The settings for a cluster of one controller and one worker, for the warm-up run and for tests.
 *
 * @param ports the HTTP ports of the controller and the worker, followed by their cluster ports
 */
public record SingleWorkerCluster(List<Integer> ports) {
    private static final int NODES = 2;

    public static SingleWorkerCluster onFreePorts() {
        List<ServerSocket> sockets = new ArrayList<>();
        try {
            for (int i = 0; i < 2 * NODES; i++) {
                sockets.add(new ServerSocket(0, 1, InetAddress.getByName(LocalPorts.HOST)));
            }
            for (ServerSocket socket : sockets) {
                socket.close();
            }
            return new SingleWorkerCluster(
                    sockets.stream().map(ServerSocket::getLocalPort).toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * @param node 0 for the controller, 1 for the worker
     */
    public int httpPort(int node) {
        return ports.get(node);
    }

    private int clusterPort(int node) {
        return ports.get(NODES + node);
    }

    public JsonObject controller() {
        return node("c1", 0).put("MAP_VOTERS", new JsonArray().add("w1")).put("REPLICAS", 1);
    }

    public JsonObject worker(PostgresAccess access) {
        return node("w1", 1).put("POSTGRES_PORT", access.port()).put("POSTGRES_PASSWORD", access.password());
    }

    private JsonObject node(String name, int number) {
        return new JsonObject()
                .put("NAME", name)
                .put("HTTP_PORT", httpPort(number))
                .put("CLUSTER_PORT", clusterPort(number))
                .put("BUS_PORT", 0)
                .put(
                        "SEED_NODES",
                        new JsonArray()
                                .add(LocalPorts.HOST + ":" + clusterPort(0))
                                .add(LocalPorts.HOST + ":" + clusterPort(1)));
    }
}
