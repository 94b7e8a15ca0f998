package io.trivet.controller;

import io.trivet.membership.ProcessExit;
import io.trivet.server.ServerStartup;
import io.trivet.settings.Configuration;
import io.trivet.settings.SettingGroup;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.util.List;

/** The verticle that runs a controller, whether under {@code vertx run}, {@code deploy/local} or in a container. */
public final class ControllerVerticle extends VerticleBase {
    private ControllerServer controller;

    /** All settings of a controller, for the settings reference. */
    public static List<SettingGroup> settings() {
        return ControllerSettings.GROUPS;
    }

    @Override
    public Future<?> start() {
        Configuration configuration =
                ServerStartup.readConfiguration(vertx, config(), System.getenv(), ControllerSettings.GROUPS);
        controller = new ControllerServer(vertx, ControllerSettings.read(configuration), ProcessExit::halt);
        return controller.start();
    }

    @Override
    public Future<?> stop() {
        return controller.stop();
    }
}
