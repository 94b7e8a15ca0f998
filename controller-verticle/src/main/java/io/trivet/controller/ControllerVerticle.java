package io.trivet.controller;

import io.trivet.membership.ProcessExit;
import io.trivet.server.ControllerProvider;
import io.trivet.server.GatewayServer;
import io.trivet.server.NodeServer;
import io.trivet.server.NodeVerticle;
import io.trivet.settings.Configuration;
import io.trivet.settings.SettingGroup;
import io.vertx.core.Vertx;
import java.util.List;

/** The entry point of a controller, for {@code vertx run} and {@code trivet server}. */
public final class ControllerVerticle extends NodeVerticle implements ControllerProvider {
    /** All settings of a controller, for the settings reference. */
    public static List<SettingGroup> settings() {
        return ControllerSettings.GROUPS;
    }

    @Override
    public List<SettingGroup> settingGroups() {
        return settings();
    }

    @Override
    public void addController(Vertx host, Configuration configuration, GatewayServer gateway) {
        gateway.node().host(new ControllerWithConsole(host, ControllerSettings.read(configuration), gateway));
    }

    @Override
    protected NodeServer createServer(Configuration configuration) {
        return new ControllerServer(vertx, ControllerSettings.read(configuration), ProcessExit::halt);
    }
}
