package io.trivet.distribution;

import io.trivet.server.NodeMain;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Launcher;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The {@code vertx} command, with a failing exit code if the verticle does not start. The standard command exits with
 * 0, which a supervisor would take for success.
 */
public final class VertxCli extends Launcher {
    private static final Pattern CLUSTER_OPTION = Pattern.compile("--?cluster(?:-(host|port)(?:=(.*))?)?");

    private final JsonObject clusterSettings = new JsonObject();

    public static void main(String[] arguments) {
        VertxCli cli = new VertxCli();
        boolean runsTrivet = Stream.of(arguments).anyMatch(argument -> argument.startsWith("io.trivet."));
        cli.dispatch(runsTrivet ? cli.takeClusterOptions(List.of(arguments).iterator()) : arguments);
    }

    /** A node always starts its own clustered Vert.x. So the options for a cluster become settings of the node. */
    private String[] takeClusterOptions(Iterator<String> arguments) {
        List<String> others = new ArrayList<>();
        while (arguments.hasNext()) {
            String argument = arguments.next();
            Matcher option = CLUSTER_OPTION.matcher(argument);
            if (!option.matches()) {
                others.add(argument);
            } else if (option.group(1) != null) {
                String value = Objects.requireNonNullElseGet(
                        option.group(2), () -> arguments.hasNext() ? arguments.next() : "");
                clusterSettings.put(option.group(1).equals("host") ? "CLUSTER_HOST" : "BUS_PORT", value);
            }
        }
        return others.toArray(String[]::new);
    }

    @Override
    public void afterConfigParsed(JsonObject config) {
        config.mergeIn(clusterSettings);
    }

    /** Vert.x falls back to NIO on platforms without a native transport. */
    @Override
    public void beforeStartingVertx(VertxOptions options) {
        options.setPreferNativeTransport(true);
    }

    @Override
    public void handleDeployFailed(Vertx vertx, String verticle, DeploymentOptions options, Throwable cause) {
        vertx.close().onComplete(closed -> System.exit(NodeMain.EXIT_START_FAILED));
    }
}
