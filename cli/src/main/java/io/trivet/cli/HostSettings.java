package io.trivet.cli;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The settings that {@code trivet init} gives to nodes. A worker and a controller can share a machine. */
final class HostSettings {
    static final int CONTROLLERS = 2;
    static final int MAP_VOTERS = 3;

    private static final Ports WORKER = new Ports(8000, 5701, 5801);
    private static final Ports CONTROLLER = new Ports(8001, 5702, 5802);
    /** Debian's default cluster has port 5432, and further clusters take the ports right after it. */
    private static final int POSTGRES_PORT = 5440;

    /** While PostgreSQL is down, any user of the machine could listen on its TCP port, and ask for the password. */
    private static final String POSTGRES_SOCKETS = "/var/run/postgresql";

    private static final String DIRECTORY = "/etc/trivet";

    private HostSettings() {}

    static List<String> seedNodes(List<String> hosts) {
        return Stream.concat(
                        hosts.stream().limit(CONTROLLERS).map(host -> host + ":" + CONTROLLER.cluster()),
                        hosts.stream().limit(MAP_VOTERS).map(host -> host + ":" + WORKER.cluster()))
                .toList();
    }

    /** Names several workers, so that commands still work while one of them is down. */
    static String clientUrls(List<String> hosts) {
        return hosts.stream()
                .limit(MAP_VOTERS)
                .map(host -> "https://" + host + ":" + WORKER.http())
                .collect(Collectors.joining(","));
    }

    static JsonObject worker(int number, String host, List<String> seedNodes) {
        return node("w" + number, host, WORKER, seedNodes)
                .put("POSTGRES_HOST", POSTGRES_SOCKETS)
                .put("POSTGRES_PORT", POSTGRES_PORT)
                .put("POSTGRES_DISK", "/var/lib/postgresql")
                .put("POSTGRES_PASSWORD_FILE", DIRECTORY + "/" + ClusterFiles.PASSWORD);
    }

    /** The controller with the number 1 runs on the first of the hosts. */
    static JsonObject controller(int number, List<String> hosts) {
        List<String> mapVoters =
                IntStream.rangeClosed(1, MAP_VOTERS).mapToObj(i -> "w" + i).toList();
        return node("c" + number, hosts.get(number - 1), CONTROLLER, seedNodes(hosts))
                .put("MAP_VOTERS", mapVoters)
                .put("BOOTSTRAP_WORKERS", hosts.size());
    }

    private static JsonObject node(String name, String host, Ports ports, List<String> seedNodes) {
        return new JsonObject()
                .put("NAME", name)
                .put("HTTP_HOST", "0.0.0.0")
                .put("HTTP_PORT", ports.http())
                .put("HTTP_CERTS", DIRECTORY)
                .put("USERS_FILE", DIRECTORY + "/" + ClusterFiles.USERS)
                .put("CLUSTER_HOST", host)
                .put("CLUSTER_PORT", ports.cluster())
                .put("BUS_PORT", ports.bus())
                .put("CLUSTER_CERTS", DIRECTORY)
                .put("SEED_NODES", seedNodes);
    }

    private record Ports(int http, int cluster, int bus) {}
}
