package io.trivet.worker;

import io.trivet.membership.ProcessExit;
import io.trivet.server.ControllerProvider;
import io.trivet.server.NodeServer;
import io.trivet.server.NodeVerticle;
import io.trivet.settings.Configuration;
import io.trivet.settings.SettingGroup;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The entry point of a worker, for {@code vertx run} and {@code trivet server}. */
public final class WorkerVerticle extends NodeVerticle {
    private final Optional<ControllerProvider> controller;

    public WorkerVerticle() {
        this.controller = Optional.empty();
    }

    /** Creates a node with both roles. */
    public WorkerVerticle(ControllerProvider controller) {
        this.controller = Optional.of(controller);
    }

    /** Returns all settings of a worker, for the settings reference. */
    public static List<SettingGroup> settings() {
        return WorkerSettings.GROUPS;
    }

    @Override
    public List<SettingGroup> settingGroups() {
        return Stream.concat(settings().stream(), controller.stream().flatMap(role -> role.settingGroups().stream()))
                .distinct()
                .toList();
    }

    @Override
    protected NodeServer createServer(Configuration configuration) {
        WorkerServer server = new WorkerServer(vertx, WorkerSettings.read(configuration), ProcessExit::halt);
        controller.ifPresent(provider -> provider.addController(vertx, configuration, server.gateway()));
        return server;
    }
}
