package io.trivet.cli.connection;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.IntStream;

/** The settings that {@code trivet init} gives to a machine. Its node has both roles, and its own PostgreSQL. */
final class HostSettings {
    static final int MAP_VOTERS = 3;
    static final String DIRECTORY = "/etc/trivet";

    private static final int HTTP_PORT = 8000;
    private static final int CLUSTER_PORT = 5701;
    private static final int BUS_PORT = 5801;

    /** The systemd unit lets the node write to this directory. */
    private static final String AUDIT_FILE = "/var/log/trivet/audit.log";

    private HostSettings() {}

    static String url(String host) {
        return "https://" + host + ":" + HTTP_PORT;
    }

    static JsonObject ofNewCluster(List<String> hosts) {
        return JsonObject.of(
                "SEED_NODES",
                        hosts.stream()
                                .limit(MAP_VOTERS)
                                .map(host -> host + ":" + CLUSTER_PORT)
                                .toList(),
                "MAP_VOTERS",
                        IntStream.rangeClosed(1, MAP_VOTERS)
                                .mapToObj(i -> "w" + i)
                                .toList(),
                "BOOTSTRAP_WORKERS", hosts.size(),
                "AUDIT_FILE", AUDIT_FILE);
    }

    /** @param shared may be another host's settings, because values such as REPLICAS must be equal on all nodes */
    static JsonObject node(int number, String host, JsonObject shared) {
        JsonObject settings = new JsonObject()
                .put("NAME", "w" + number)
                .put("DATA_DIR", "/var/lib/trivet")
                .put("HTTP_HOST", "0.0.0.0")
                .put("HTTP_PORT", HTTP_PORT)
                .put("HTTP_CERTS", DIRECTORY)
                .put("USERS_FILE", DIRECTORY + "/" + ClusterFiles.USERS)
                .put("CLUSTER_HOST", host)
                .put("CLUSTER_PORT", CLUSTER_PORT)
                .put("BUS_PORT", BUS_PORT)
                .put("CLUSTER_CERTS", DIRECTORY);
        shared.stream()
                .filter(setting -> !setting.getKey().matches("ZONE|PUBLIC_URL|POSTGRES_.*"))
                .forEach(setting -> settings.getMap().putIfAbsent(setting.getKey(), setting.getValue()));
        return settings;
    }
}
