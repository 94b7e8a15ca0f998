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

/** What is looked at before a process begins: how it was started, and its settings. */
public final class ServerStartup {
    private static final Logger LOG = LoggerFactory.getLogger(ServerStartup.class);

    private ServerStartup() {}

    /**
     * Reads all settings of a process.
     *
     * @throws InvalidSettingsException with everything that is wrong, which has been logged by then, a line each
     */
    public static Configuration readConfiguration(
            Vertx vertx, JsonObject json, Map<String, String> environment, List<SettingGroup> groups) {
        try {
            rejectClusteredVertx(vertx);
            Configuration configuration = Configuration.read(json, environment, groups);
            Logging.setFormat(NodeSettings.read(configuration).logFormat());
            LOG.info("settings: {}", configuration.explicitValues(groups));
            return configuration;
        } catch (InvalidSettingsException bad) {
            bad.problems().forEach(problem -> LOG.error("cannot start: {}", problem));
            throw bad;
        }
    }

    /** A cluster that the launcher has joined cannot be left and joined again, as has to be done after a pause. */
    private static void rejectClusteredVertx(Vertx vertx) {
        if (vertx.isClustered()) {
            throw new InvalidSettingsException(
                    List.of("It was started with -cluster. Trivet joins its cluster by itself, so that "
                            + "it can come back after a pause: leave -cluster out, and set SEED_NODES, CLUSTER_HOST and "
                            + "CLUSTER_PORT."));
        }
    }
}
