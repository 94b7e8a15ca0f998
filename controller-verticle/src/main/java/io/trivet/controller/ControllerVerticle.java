package io.trivet.controller;

import io.trivet.membership.ProcessExit;
import io.trivet.server.ControllerRole;
import io.trivet.server.NodeServer;
import io.trivet.server.NodeVerticle;
import io.trivet.settings.Configuration;
import io.trivet.settings.SettingGroup;
import io.vertx.core.Vertx;
import java.util.List;

/** The entry point of a controller, for {@code vertx run} and {@code trivet server}. */
public final class ControllerVerticle extends NodeVerticle implements ControllerRole.Provider {
    /** All settings of a controller, for the settings reference. */
    public static List<SettingGroup> settings() {
        return ControllerSettings.GROUPS;
    }

    @Override
    public List<SettingGroup> settingGroups() {
        return settings();
    }

    @Override
    public ControllerRole.Factory controllerFactory(Vertx host, Configuration configuration) {
        return (membership, gateway) ->
                new Controller(host, ControllerSettings.read(configuration), membership, gateway);
    }

    @Override
    protected NodeServer createServer(Configuration configuration) {
        return new ControllerServer(vertx, ControllerSettings.read(configuration), ProcessExit::halt);
    }
}
