package io.trivet.local;

import io.trivet.local.tools.LocalPorts;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The cluster that a test has asked for.
 *
 * @param controllers zero for a single worker, which then needs a database that is already bootstrapped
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
                ClusterSpec.Workers.first(workers), Math.max(1, controllers), port, secure ? TlsMode.ALL : TlsMode.OFF);
    }

    TestKitSpec withController() {
        return new TestKitSpec(workers, 1, realistic, secure, settings);
    }

    Optional<String> token() {
        return Optional.ofNullable(settings.getString("TOKEN"));
    }

    /** Differs between two single workers if the controller would bootstrap their databases differently. */
    String bootstrapId() {
        Map<String, Object> relevant = new TreeMap<>(settings.getMap());
        relevant.keySet().removeIf(name -> !NodeSpec.isOnlyForOtherRole(name, true));
        return Integer.toHexString(Objects.hash(realistic, relevant.toString()));
    }

    Map<String, String> postgresSettings() {
        return realistic ? Map.of() : Map.of("fsync", "off", "shared_buffers", "32MB");
    }

    /** Returns the settings that differ from those of {@code deploy/local}. */
    JsonObject nodeSettings(NodeSpec node) {
        // A worker keeps its replicas during a fault, so that the cluster heals quickly.
        JsonObject json = new JsonObject().put("REPLACE_AFTER", "5m");
        if (controllers == 0) {
            json.put("SEED_NODES", LocalPorts.HOST + ":" + node.clusterPort());
        }
        if (!realistic && node.isWorker()) {
            json.put("POSTGRES_ALLOW_DATA_LOSS", true);
        } else if (!realistic) {
            json.put("PARTITIONS", FEW_PARTITIONS);
        }
        settings.stream()
                .filter(setting -> !NodeSpec.isOnlyForOtherRole(setting.getKey(), node.isWorker()))
                .forEach(setting -> json.put(setting.getKey(), setting.getValue()));
        return json;
    }
}
