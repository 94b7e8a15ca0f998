package io.trivet.server;

import io.trivet.settings.Configuration;
import io.trivet.settings.InvalidSettingsException;
import io.trivet.settings.SettingGroup;
import io.trivet.telemetry.Logging;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Validates the launch options and the settings before a node starts. */
public final class ServerStartup {
    private static final Logger LOG = LoggerFactory.getLogger(ServerStartup.class);

    private ServerStartup() {}

    /**
     * Reads and validates all settings, and applies the log format.
     *
     * @throws InvalidSettingsException after logging each problem on its own line
     */
    public static Configuration readConfiguration(
            Vertx vertx, JsonObject json, Map<String, String> environment, List<SettingGroup> groups) {
        try {
            rejectClusteredVertx(vertx);
            Configuration configuration = Configuration.read(json, environment, groups);
            Logging.setFormat(ServerSettings.read(configuration).logs().format());
            LOG.info("settings: {}", configuration.explicitValues(groups));
            return configuration;
        } catch (InvalidSettingsException invalid) {
            logProblems(invalid);
            throw invalid;
        }
    }

    public static void logProblems(Throwable failure) {
        if (failure instanceof InvalidSettingsException invalid) {
            invalid.problems().forEach(problem -> LOG.error("cannot start: {}", problem));
        }
    }

    /** A node must rejoin the cluster after a pause, which is impossible with the launcher's clustered Vert.x. */
    private static void rejectClusteredVertx(Vertx vertx) {
        if (vertx.isClustered()) {
            throw new InvalidSettingsException(
                    List.of("The option -cluster is not supported, because Trivet joins the cluster itself. To fix"
                            + " this, leave -cluster out and set SEED_NODES, CLUSTER_HOST and CLUSTER_PORT."));
        }
    }
}
