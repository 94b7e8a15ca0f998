package io.trivet.worker;

import io.trivet.membership.ProcessExit;
import io.trivet.server.ServerStartup;
import io.trivet.settings.Configuration;
import io.trivet.settings.SettingGroup;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.util.List;

/** A worker, as it is deployed: by {@code vertx run}, by {@code deploy/local} and in containers alike. */
public final class WorkerVerticle extends VerticleBase {
    private WorkerServer worker;

    /** All that a worker can be told, for the manual. */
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
