package io.trivet.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.fixture.TestRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Asks Java for the heap that {@code trivet server} has chosen. */
final class HeapSizeIT {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # settings file                       | variable | Java's options | heap in MiB
            {}                                    | ''       | ''             | 2048
            {}                                    | 1280MiB  | ''             | 512
            {}                                    | 4GiB     | ''             | 1024
            {"DATA_DIR": "/d"}                    | ''       | ''             | 1024
            {"DATA_DIR": "/d"}                    | ''       | -XX:MaxRAM=3g  | 768
            {"DATA_DIR":"/d", "MEMORY" : "2 GiB"} | ''       | ''             | 512
            {"DATA_DIR": "/d", "MEMORY": "2GiB"}  | 1GiB     | ''             | 256
            {"MEMORY": "2GiB"}                    | ''       | -Xmx900m       | 900
            {"MEMORY": "2KiB"}                    | ''       | ''             | 2048
            """)
    void theHeapFollowsTheSettings(String json, String variable, String options, long heap) throws IOException {
        Path file = Files.writeString(directory.resolve("a node.json"), json);
        ProcessBuilder command = new ProcessBuilder(
                TestRun.INSTALLATION.resolve("bin/trivet").toString(), "server", "--config", file.toString());
        command.environment().put("TRIVET_MEMORY", variable);
        command.environment().put("JAVA_OPTS", "-XX:MaxRAM=5g " + options + " -XX:+PrintFlagsFinal -version");

        String flags = new String(
                command.redirectErrorStream(true).start().getInputStream().readAllBytes(), UTF_8);

        assertEquals(Long.toString(heap << 20), flags.replaceFirst("(?s).* MaxHeapSize += (\\d+).*", "$1"));
    }
}
