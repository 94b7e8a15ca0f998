package io.trivet.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.cli.connection.CliRuntime;
import io.trivet.cli.terminal.StandardStreams;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** The result of a command that has run inside the test's JVM. */
record CliRun(int code, byte[] bytes, String err) {
    static final CliRuntime RUNTIME = CliRuntime.start();

    static CliRun of(String url, String terminals, byte[] input, String line) {
        return of(url, terminals, input, List.of(line.split(" ")));
    }

    static CliRun of(String url, String terminals, byte[] input, List<String> arguments) {
        return of(url, terminals, new ByteArrayInputStream(input), arguments);
    }

    static CliRun of(String url, String terminals, InputStream input, List<String> arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int code = new TrivetCli(new StandardStreams(input, out, err, terminals, false))
                .run(RUNTIME, Map.of("TRIVET_URL", url), arguments);
        return new CliRun(code, out.toByteArray(), err.toString(StandardCharsets.UTF_8));
    }

    CliRun exits(int expected) {
        assertEquals(expected, code, err);
        return this;
    }

    String out() {
        return new String(exits(0).bytes, StandardCharsets.UTF_8);
    }

    JsonObject json() {
        return new JsonObject(out());
    }
}
