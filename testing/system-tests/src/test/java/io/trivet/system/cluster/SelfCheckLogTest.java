package io.trivet.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.trivet.node.ClusterNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SelfCheckLogTest {
    @Test
    void failsWithTheLinesOfFailedSelfChecks(@TempDir Path directory) throws IOException {
        SelfCheckLog selfChecks = new SelfCheckLog();
        selfChecks.read(directory.resolve("missing"));
        selfChecks.add("ERROR another problem");
        selfChecks.assertEmpty();

        String line = "ERROR " + ClusterNode.VIOLATION_MESSAGE + ": the facts";
        selfChecks.read(Files.writeString(directory.resolve("log"), "INFO started\n" + line));
        assertEquals(
                line,
                assertThrows(AssertionError.class, selfChecks::assertEmpty).getMessage());
    }
}
