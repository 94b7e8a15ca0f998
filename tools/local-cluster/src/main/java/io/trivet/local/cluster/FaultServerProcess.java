package io.trivet.local.cluster;

import io.trivet.local.tools.CliSupport;
import io.trivet.local.tools.LocalPorts;
import io.trivet.local.tools.UserError;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;

/** Configures, starts and stops the fault server, which runs the commands behind the console's buttons. */
public record FaultServerProcess(ClusterDirectory clusterDirectory, ClusterSpec spec) {
    private static final String MAIN_CLASS = "io.trivet.local.faults.FaultServer";
    private static final int KEY_BYTES = 24;

    private Path directory() {
        return clusterDirectory.resolve("fault-server");
    }

    private Path settingsFile() {
        return directory().resolve("settings.json");
    }

    /** Returns the settings that point a console to the fault server, or none before {@link #writeSettings}. */
    JsonObject controllerSettings() {
        if (!Files.exists(settingsFile())) {
            return new JsonObject();
        }
        try {
            String key = new JsonObject(Files.readString(settingsFile())).getString("key");
            return new JsonObject()
                    .put("CONSOLE_FAULT_SERVER", LocalPorts.url(spec.faultServerPort()))
                    .put("CONSOLE_FAULT_SERVER_KEY", key);
        } catch (IOException | DecodeException e) {
            throw new UserError("Cannot read " + settingsFile() + " (" + e + ").");
        }
    }

    /** Writes the fault server's settings with a new random key. */
    void writeSettings() {
        byte[] key = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(key);
        JsonArray origins = new JsonArray();
        spec.controllerNodes()
                .forEach(node -> origins.add(node.url()).add(node.url().replace(LocalPorts.HOST, "localhost")));
        try {
            BackgroundLauncher.createDirectory(directory());
        } catch (IOException e) {
            throw new UserError("Cannot create " + directory() + " (" + e + ").");
        }
        ClusterDirectory.writeAtomically(
                settingsFile(),
                new JsonObject()
                        .put("port", spec.faultServerPort())
                        .put("key", HexFormat.of().formatHex(key))
                        .put("data", clusterDirectory.path().toString())
                        .put("origins", origins));
    }

    void start() {
        try {
            BackgroundLauncher.start(directory(), commandLine());
        } catch (IOException e) {
            throw new UserError("Cannot start the server for the console's fault buttons (" + e + ").");
        }
    }

    private List<String> commandLine() throws IOException {
        List<String> command =
                NodeCommandLine.ofThisProcess().startJvm("-Dtrivet.faultServer=" + settingsFile(), "-Xmx64m");
        command.add("-Dtrivet.command=" + CliSupport.programName());
        command.addAll(List.of(MAIN_CLASS, settingsFile().toString()));
        return command;
    }

    public void stop() {
        BackgroundLauncher.find(directory(), settingsFile().toString())
                .ifPresent(process -> process.stop(ManagedProcess.STOP_TIMEOUT));
    }
}
