package io.trivet.server;

import io.vertx.core.Vertx;
import io.vertx.core.file.FileSystem;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** The option {@code --dev}: the defaults, the temporary data and the greeting of a node that is the whole cluster. */
final class DevelopmentMode {
    private static final long POLL_MILLIS = 25;

    private final JsonObject settings = JsonObject.of(
            "NAME", "dev",
            "REPLICAS", 1,
            "PARTITIONS", 16,
            "CLUSTER_PORT", "off",
            "STOP_TIMEOUT", "0s",
            "LOG_LEVEL", "warn");

    /** On macOS, Java's temporary directory is too long for a Unix socket. The name cannot be guessed. */
    private final String temporary = "/tmp/trivet-dev-" + UUID.randomUUID();

    DevelopmentMode(JsonObject given) {
        settings.mergeIn(given);
        settings.getMap().putIfAbsent("MAP_VOTERS", value("NAME").orElse(""));
        if (!isAnySet("DATA_DIR", "POSTGRES_HOST", "POSTGRES_PORT")) {
            settings.put("DATA_DIR", temporary).put("POSTGRES_ALLOW_DATA_LOSS", true);
        }
        // The limit of a build container is not meant for this node alone.
        if (!isAnySet("MEMORY", "WORKER_CACHE_SIZE")) {
            settings.put("WORKER_CACHE_SIZE", "32MiB");
        }
    }

    JsonObject settings() {
        return settings;
    }

    /** As the controller of a real cluster, this node would lower the number of replicas to one. */
    boolean hasClusterPort() {
        return !value("CLUSTER_PORT").equals(Optional.of("off"));
    }

    void greetWhenReady(Vertx vertx, GatewayServer node, PrintWriter out) {
        vertx.setPeriodic(POLL_MILLIS, timer -> {
            if (node.problems().isEmpty() && vertx.cancelTimer(timer)) {
                greet(node, out);
            }
        });
    }

    private void greet(GatewayServer node, PrintWriter out) {
        String dataDir = value("DATA_DIR").orElse("your PostgreSQL");
        out.printf(
                """
                Trivet is ready for development. Its console is at %1$s%4$s
                It is a single node, so it survives no failure.%2$s
                %3$s

                  curl -X PUT -d ripe %1$s/v1/kv/plum
                  trivet get plum --url %1$s

                Press Ctrl-C to stop it.
                """,
                node.localUrl(),
                isAnySet("USERS_FILE", "OPERATOR_TOKEN") || settings.containsKey("TOKEN")
                        ? ""
                        : " It has no users, so every client may do everything.",
                dataDir.equals(temporary)
                        ? "Its data is temporary, so fsync is off. To keep data, set TRIVET_DATA_DIR."
                        : "Its data is in " + dataDir + ".",
                value("CONSUL_PORT")
                        .map(port -> "\nIt serves Consul's key-value API on port " + port + ".")
                        .orElse(""));
        out.flush();
    }

    void deleteTemporaryData(FileSystem files) {
        if (Files.exists(Path.of(temporary))) {
            files.deleteRecursiveBlocking(temporary);
        }
    }

    private boolean isAnySet(String... names) {
        return Stream.of(names).anyMatch(name -> value(name).isPresent());
    }

    private Optional<String> value(String name) {
        return Stream.of(System.getenv("TRIVET_" + name), settings.getString(name))
                .filter(text -> text != null && !text.isBlank())
                .findFirst();
    }
}
