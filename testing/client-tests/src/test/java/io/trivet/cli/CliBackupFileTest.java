package io.trivet.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.trivet.backup.format.BackupEntry;
import io.trivet.backup.format.BackupHeader;
import io.trivet.backup.format.BackupWriter;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Looks into a backup, which needs no cluster. */
class CliBackupFileTest {
    private Path file;

    @BeforeEach
    void writeBackup(@TempDir Path directory) throws IOException {
        file = directory.resolve("shop.backup");
        try (OutputStream out = Files.newOutputStream(file)) {
            BackupWriter writer = new BackupWriter(out, new BackupHeader("shop", Instant.EPOCH, "", "1.1.0", 0));
            writer.write(new BackupEntry("limit", 1, 0, "text/plain", "10\n".getBytes(StandardCharsets.UTF_8)));
            writer.write(new BackupEntry("logo", 1, 0, "image/png", new byte[] {-1}));
            writer.finish();
        }
    }

    private CliRun inspect(String options) {
        return CliRun.of("http://127.0.0.1:1", "", new byte[0], "backup inspect " + file + " " + options);
    }

    @Test
    void printsValuesAsAListDoes() {
        assertEquals(
                "limit\t10\\n\nlogo\t(1 byte of binary data)\n",
                inspect("--values").out());
        JsonObject logo = inspect("--values --prefix logo -o json").json();
        assertEquals(JsonObject.of("base64", "/w=="), logo.getJsonObject("value"));
    }

    @Test
    void aKeyOutsideOfTheHeadersPrefixIsDamage() throws IOException {
        try (OutputStream out = Files.newOutputStream(file)) {
            BackupWriter writer = new BackupWriter(out, new BackupHeader("shop", Instant.EPOCH, "shop/", "1.1.0", 0));
            writer.write(new BackupEntry("hr/salary", 1, 0, "text/plain", new byte[1]));
            writer.finish();
        }
        inspect("--keys").exits(1);
    }

    @Test
    void printsValuesOnlyOnRequest() {
        assertEquals("limit\nlogo\n", inspect("--keys").out());
        assertFalse(inspect("--keys --prefix logo -o json").json().containsKey("value"));
    }
}
