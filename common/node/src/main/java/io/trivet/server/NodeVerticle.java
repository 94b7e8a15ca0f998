package io.trivet.server;

import io.trivet.settings.Configuration;
import io.trivet.settings.SettingGroup;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.util.List;
import java.util.concurrent.Executors;

/** Reads a node's settings, and runs its {@link NodeServer}. */
public abstract class NodeVerticle extends VerticleBase {
    private volatile NodeServer server;

    protected abstract List<SettingGroup> settingGroups();

    protected abstract NodeServer createServer(Configuration configuration);

    @Override
    public final Future<?> start() {
        return load(readConfiguration()).compose(loaded -> server.start());
    }

    @Override
    public final Future<?> stop() {
        return server.stop();
    }

    /** Returns a verticle that fails if this one would reject its settings. It may run beside the node. */
    Deployable checkOnly() {
        return checking -> {
            init(checking.owner(), checking);
            Configuration configuration = readConfiguration();
            return load(configuration)
                    .compose(loaded -> vertx.executeBlocking(
                            Executors.callable(() -> ServerStartup.checkMachine(ServerSettings.read(configuration)))));
        };
    }

    private Configuration readConfiguration() {
        return ServerStartup.readConfiguration(vertx, config(), System.getenv(), settingGroups());
    }

    private Future<?> load(Configuration configuration) {
        server = createServer(configuration);
        return server.loadFiles();
    }

    NodeServer server() {
        return server;
    }
}
