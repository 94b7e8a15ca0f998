package io.trivet.worker.store;

import io.trivet.fixture.SampleFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;

/** A database runs each script only once, so an edit of a released script would never reach the existing databases. */
final class SchemaFormatTest {
    @Test
    void releasedScriptsChangeOnlyInTheirCommentsAndSpaces() throws IOException {
        SampleFile file = new SampleFile("schema");
        for (int index = 0; index < DatabaseSchema.SCRIPTS.size(); index++) {
            file.addResult("script-" + (index + 1), checksumOfStatements(DatabaseSchema.SCRIPTS.get(index)));
        }
        file.verify();
    }

    private static long checksumOfStatements(String script) {
        String statements =
                script.replaceAll("(?m)^ *--.*", "").replaceAll("\\s+", " ").strip();
        CRC32 checksum = new CRC32();
        checksum.update(statements.getBytes(StandardCharsets.UTF_8));
        return checksum.getValue();
    }
}
