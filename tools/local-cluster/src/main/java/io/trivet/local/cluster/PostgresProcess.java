package io.trivet.local.cluster;

import io.trivet.local.tools.LocalPorts;
import io.trivet.postgres.PostgresAccess;
import io.trivet.postgres.PostgresServer;
import io.trivet.postgres.ProcessControl;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** The PostgreSQL server of a worker. */
public record PostgresProcess(NodeSpec worker, PostgresServer server) implements ManagedProcess {
    static PostgresProcess of(ClusterDirectory directory, NodeSpec worker, Map<String, String> settings) {
        return new PostgresProcess(worker, PostgresServer.in(directory.resolve(worker.postgresName()), settings));
    }

    @Override
    public String name() {
        return worker.postgresName();
    }

    @Override
    public String address() {
        return LocalPorts.HOST + ":" + worker.postgresPort();
    }

    @Override
    public Path log() {
        return server.log();
    }

    @Override
    public Optional<ProcessControl> osProcess() {
        return server.process();
    }

    @Override
    public void start() {
        server.start(worker.postgresPort());
    }

    @Override
    public void stop() {
        server.stop();
    }

    /** The server need not be running. A copied database still remembers the port of its original. */
    public PostgresAccess access() {
        PostgresAccess last = server.access();
        return new PostgresAccess(last.host(), worker.postgresPort(), last.database(), last.user(), last.password());
    }

    @Override
    public Status status() {
        return osProcess()
                .map(process -> process.isPaused() ? Status.PAUSED : Status.READY)
                .orElse(Status.DOWN);
    }
}
