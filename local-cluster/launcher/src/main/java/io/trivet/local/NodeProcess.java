package io.trivet.local;

import io.trivet.local.tools.UserError;
import io.trivet.postgres.ProcessControl;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The JVM of a worker or controller.
 *
 * @param settings evaluated at each start, because the database password and the fault server's key are created late
 */
record NodeProcess(
        NodeSpec spec,
        Path directory,
        Supplier<JsonObject> settings,
        NodeCommandLine commandLine,
        LocalSecurity security)
        implements ManagedProcess {
    /** Allows for a node's first TLS handshake, which is slow. */
    private static final int PROBE_TIMEOUT_MILLIS = 3_000;

    private static final int MAX_DETAIL_BYTES = 2_000;

    @Override
    public String name() {
        return spec.name();
    }

    @Override
    public String address() {
        return spec.url();
    }

    @Override
    public Path log() {
        return BackgroundLauncher.log(directory);
    }

    private Path settingsFile() {
        return directory.resolve("node.json");
    }

    @Override
    public Optional<ProcessControl> osProcess() {
        return BackgroundLauncher.find(directory, settingsFile().toString());
    }

    @Override
    public void start() {
        try {
            BackgroundLauncher.createDirectory(directory);
            JsonObject current = settings.get();
            ClusterDirectory.writeAtomically(settingsFile(), current);
            BackgroundLauncher.start(directory, commandLine.forNode(spec, settingsFile(), current));
        } catch (IOException e) {
            throw new UserError("Cannot start " + name() + " (" + e + ").");
        }
    }

    @Override
    public void stop() {
        osProcess().ifPresent(process -> process.stop(STOP_TIMEOUT));
    }

    @Override
    public Status status() {
        return osProcess()
                .map(process -> process.isPaused() ? Status.PAUSED : probeReadiness())
                .orElse(Status.DOWN);
    }

    private Status probeReadiness() {
        try {
            HttpURLConnection connection =
                    security.access().open(spec.httpPort(), "/health/ready", PROBE_TIMEOUT_MILLIS);
            int status = connection.getResponseCode();
            return status == HttpURLConnection.HTTP_OK
                    ? Status.READY
                    : Status.notReady("HTTP " + status + ": " + readError(connection));
        } catch (IOException e) {
            return Status.notReady("no response from " + address() + " (" + e.getMessage() + ")");
        }
    }

    private static String readError(HttpURLConnection connection) throws IOException {
        try (InputStream body = connection.getErrorStream()) {
            return body == null
                    ? "no reason given"
                    : new String(body.readNBytes(MAX_DETAIL_BYTES), StandardCharsets.UTF_8).replaceAll("\\s+", " ");
        }
    }
}
