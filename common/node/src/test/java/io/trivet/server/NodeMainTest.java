package io.trivet.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

final class NodeMainTest {
    @Test
    void namesTheLineOfInvalidJsonWithoutQuotingIt(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("node.json"), "{\n\"POSTGRES_PASSWORD\": secret }");
        CommandLine command = new CommandLine(new NodeMain());
        assertEquals(
                file + " is not a valid JSON object. The mistake is in or before line 2.",
                assertThrows(ParameterException.class, () -> NodeMain.readSettingsFile(command, file))
                        .getMessage());
    }
}
