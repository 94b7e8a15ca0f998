package io.trivet.worker;

import io.trivet.membership.ProcessExit;
import io.trivet.server.ServerStartup;
import io.trivet.settings.Configuration;
import io.trivet.settings.SettingGroup;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.util.List;

/** The entry point of a worker, for {@code vertx run}, {@code deploy/local} and containers. */
public final class WorkerVerticle extends VerticleBase {
    private WorkerServer worker;

    /** Returns all settings of a worker, for the settings reference. */
    public static List<SettingGroup> settings() {
        return WorkerSettings.GROUPS;
    }

    @Override
    public Future<?> start() {
        Configuration configuration =
                ServerStartup.readConfiguration(vertx, config(), System.getenv(), WorkerSettings.GROUPS);
        worker = new WorkerServer(vertx, WorkerSettings.read(configuration), ProcessExit::halt);
        return worker.start();
    }

    @Override
    public Future<?> stop() {
        return worker.stop();
    }
}
