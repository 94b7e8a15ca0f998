package io.trivet.system.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.fixture.TestRun;
import io.trivet.fixture.Waits;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** A running shell script that has the installed {@code trivet} on its path. It ends at its first failed command. */
public final class ShellRun {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private final String script;
    private final Path out;
    private final Path err;
    private final Process process;

    public ShellRun(String script, Path directory, Map<String, String> environment) throws IOException {
        this.script = script;
        out = Files.createTempFile(directory, "out", "");
        err = Files.createTempFile(directory, "err", "");
        ProcessBuilder builder = new ProcessBuilder("bash", "-euo", "pipefail", "-c", script)
                .directory(directory.toFile())
                .redirectInput(new File("/dev/null"))
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("AWS_"));
        builder.environment().putAll(environment);
        builder.environment().put("PATH", TestRun.INSTALLATION.resolve("bin") + ":" + System.getenv("PATH"));
        process = builder.start();
    }

    public ShellRun awaitMessage(String text) throws IOException {
        Waits.awaitInCluster(() -> !process.isAlive() || messages().contains(text));
        return says(text);
    }

    public ShellRun says(String text) throws IOException {
        assertTrue(messages().contains(text), script + " printed: " + messages());
        return this;
    }

    public ShellRun exits(int code) throws IOException {
        try {
            Waits.within(LIMIT).pollInterval(Duration.ofMillis(20)).until(() -> !process.isAlive());
        } finally {
            kill();
        }
        assertEquals(code, process.exitValue(), script + " printed: " + Files.readString(out) + messages());
        return this;
    }

    public String output() throws IOException {
        exits(0);
        return Files.readString(out);
    }

    public JsonObject json() throws IOException {
        return new JsonObject(output());
    }

    public void kill() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().join();
    }

    public String messages() throws IOException {
        return Files.readString(err);
    }
}
