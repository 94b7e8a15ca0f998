package io.trivet.deploy.local;

import io.trivet.deploy.tools.UserError;
import io.trivet.postgres.LocalProcess;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A worker or a controller: a Java process, started just as anybody would start one.
 *
 * @param settings what goes into its JSON file
 * @param command that starts it, but for the name of that file at its end
 */
record NodeProcess(NodeSpec member, Path directory, Supplier<JsonObject> settings, NodeCommandLine command)
        implements ManagedProcess {
    @Override
    public String name() {
        return member.name();
    }

    @Override
    public String address() {
        return member.url();
    }

    @Override
    public Path log() {
        return DetachedProcess.log(directory);
    }

    private Path settingsFile() {
        return directory.resolve("node.json");
    }

    @Override
    public Optional<LocalProcess> osProcess() {
        return LocalProcesses.in(directory, settingsFile().toString());
    }

    @Override
    public void start() {
        try {
            Files.createDirectories(directory);
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
            ClusterDirectory.write(settingsFile(), settings.get());
            DetachedProcess.begin(directory, command.forNode(member, settingsFile()));
        } catch (IOException e) {
            throw new UserError(name() + " cannot be started (" + e + ").");
        }
    }

    @Override
    public void stop() {
        osProcess().ifPresent(process -> process.stop(STOP_TIMEOUT));
    }

    @Override
    public Status status() {
        return osProcess()
                .map(process -> process.isPaused() ? Status.PAUSED : Health.of(member))
                .orElse(Status.DOWN);
    }
}
