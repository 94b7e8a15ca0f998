package io.trivet.cli;

import io.trivet.cli.connection.CliRuntime;
import io.trivet.cli.terminal.StandardStreams;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Map;

/** Runs common commands against fixed responses, so that the launcher script can archive the classes that they load. */
public final class StartupTraining {
    private StartupTraining() {}

    public static void main(String[] arguments) {
        CliRuntime.configureLibraries();
        StandardStreams streams = StandardStreams.ofProcess();
        try (CliRuntime runtime = CliRuntime.start()) {
            int port = runtime.vertx()
                    .createHttpServer()
                    .requestHandler(StartupTraining::respond)
                    .listen(0, "127.0.0.1")
                    .await()
                    .actualPort();
            Map<String, String> environment = Map.of("TRIVET_URL", "http://localhost:" + port, "TRIVET_TOKEN", "none");
            for (String command : List.of(
                    "get a",
                    "get a -o json",
                    "put a 1 --ttl 1s",
                    "increment a",
                    "delete a",
                    "list",
                    "get --help",
                    // This handshake fails, but it loads most classes of TLS.
                    "get a --timeout 500ms --url https://127.0.0.1:" + port)) {
                new TrivetCli(streams).run(runtime, environment, List.of(command.split(" ")));
            }
        }
    }

    private static void respond(HttpServerRequest request) {
        request.response()
                .putHeader("ETag", "\"a\"")
                .putHeader("Content-Type", "text/plain")
                .putHeader("Trivet-Version", "1")
                .putHeader("Trivet-Replica", "w1")
                .putHeader("Trivet-Fencing-Number", "1")
                .putHeader("Trivet-Modified-At", "2026-01-01T00:00:00.001Z")
                .end(request.path().equals("/v1/kv") ? "{\"keys\":[]}" : "1");
    }
}
