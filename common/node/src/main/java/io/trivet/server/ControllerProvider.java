package io.trivet.server;

import io.trivet.settings.Configuration;
import io.trivet.settings.SettingGroup;
import io.vertx.core.Vertx;
import java.util.List;

/** Lets the worker's module use the controller's module without depending on it. */
public interface ControllerProvider {
    String VERTICLE = "io.trivet.controller.ControllerVerticle";

    static ControllerProvider load() {
        try {
            return (ControllerProvider) Class.forName(VERTICLE).getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot create the controller", e);
        }
    }

    List<SettingGroup> settingGroups();

    /** Adds a controller to a node before that node listens. */
    void addController(Vertx vertx, Configuration configuration, GatewayServer gateway);
}
