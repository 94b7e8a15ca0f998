package io.trivet.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Runs programs that the build does not install. */
final class ExternalPrograms {
    private ExternalPrograms() {}

    /** Skips the test unless the command succeeds. */
    static void assumeWorks(String... command) throws InterruptedException {
        try {
            run(new ProcessBuilder(command));
        } catch (IOException | AssertionError missing) {
            abort("needs '" + String.join(" ", command) + "': " + missing.getMessage());
        }
    }

    /** Fails the test, with the program's output, unless the program succeeds. */
    static void run(ProcessBuilder command) throws IOException, InterruptedException {
        Path output = Files.createTempFile(Path.of("target"), "program", ".log");
        Process process = command.redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertTrue(process.waitFor(3, TimeUnit.MINUTES), "The program has not ended. See " + output);
            assertEquals(0, process.exitValue(), Files.readString(output));
        } finally {
            process.destroyForcibly();
        }
    }
}
