package io.trivet.local;

import io.trivet.local.cluster.ClusterSpec;
import io.trivet.local.cluster.NodeSpec;
import io.trivet.local.cluster.TlsMode;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The cluster that a test has asked for.
 *
 * @param controllers zero for a single worker, which then has both roles and stays alone, as with {@code --dev}
 * @param realistic whether to keep the settings that only make a test slower
 */
record TestKitSpec(int workers, int controllers, boolean realistic, boolean secure, JsonObject settings) {
    private static final int FEW_PARTITIONS = 16;

    /** All fields but these four are settings. */
    static TestKitSpec fromFields(Map<String, String> fields) {
        JsonObject settings = new JsonObject(new TreeMap<>(fields));
        return new TestKitSpec(
                Integer.parseInt((String) settings.remove("workers")),
                Integer.parseInt((String) settings.remove("controllers")),
                Boolean.parseBoolean((String) settings.remove("realistic")),
                Boolean.parseBoolean((String) settings.remove("secure")),
                settings);
    }

    ClusterSpec onPort(int port) {
        return new ClusterSpec(
                ClusterSpec.Workers.first(workers), controllers, port, secure ? TlsMode.ALL : TlsMode.OFF, false);
    }

    Optional<String> token() {
        return Optional.ofNullable(settings.getString("TOKEN"));
    }

    Map<String, String> postgresSettings() {
        return realistic ? Map.of() : Map.of("fsync", "off", "shared_buffers", "32MB");
    }

    /** Returns the settings that differ from those of {@code deploy/local}. */
    JsonObject nodeSettings(NodeSpec node) {
        // A worker keeps its replicas during a fault, so that the cluster heals quickly.
        JsonObject json = new JsonObject().put("REPLACE_AFTER", "5m");
        if (controllers == 0) {
            json.put("CLUSTER_PORT", "off");
        }
        if (!realistic && node.isWorker()) {
            json.put("POSTGRES_ALLOW_DATA_LOSS", true);
        }
        if (!realistic && node.runsController()) {
            json.put("PARTITIONS", FEW_PARTITIONS);
        }
        settings.stream()
                .filter(setting -> !node.isOnlyForOtherRole(setting.getKey()))
                .forEach(setting -> json.put(setting.getKey(), setting.getValue()));
        return json;
    }
}
