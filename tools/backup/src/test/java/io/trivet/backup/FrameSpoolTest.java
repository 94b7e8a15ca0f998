package io.trivet.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.trivet.backup.format.BackupEntry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FrameSpoolTest {
    @TempDir
    Path directory;

    @Test
    void theLastUpdateOverridesTheCopyInAnyNumberOfRounds() throws IOException {
        for (long bytesPerRound : List.of(1_000_000, 40)) {
            try (FrameSpool spool = new FrameSpool(directory, bytesPerRound)) {
                spool.addUpdated(0, entries("early=5", "twice=6", "gone=0"));
                spool.addCopied(0, entries("early=9", "twice=1", "gone=1", "plain=1"));
                spool.addCopied(0, entries("again=1"));
                spool.addUpdated(0, entries("twice=7", "twice=2", "again=0", "again=3", "new=1", "brief=1"));
                spool.addUpdated(0, entries("brief=0"));
                assertEquals(Map.of("early", 5L, "twice", 2L, "plain", 1L, "again", 3L, "new", 1L), resolve(spool));
            }
        }
    }

    @Test
    void aRestartDiscardsOnlyItsPartition() throws IOException {
        try (FrameSpool spool = new FrameSpool(directory)) {
            spool.addCopied(1, entries("a=1", "b=1"));
            spool.addCopied(2, entries("c=1"));
            spool.addUpdated(1, entries("a=2"));
            spool.discard(1);
            spool.addCopied(1, entries("a=3"));
            assertEquals(Map.of("a", 3L, "c", 1L), resolve(spool));
        }
    }

    @Test
    void mixesManyPartitionsInOneFileWithoutAName() throws IOException {
        try (FrameSpool spool = new FrameSpool(directory)) {
            for (int partition = 0; partition < 100; partition++) {
                spool.addCopied(partition, entries(partition + "a=1", partition + "b=1"));
            }
            List<String> keys = List.copyOf(resolve(spool).keySet());
            assertEquals(200, keys.size());
            assertEquals(List.of("0b", "1b", "2b"), keys.subList(0, 3));
            assertEquals(0, directory.toFile().list().length);
        }
    }

    /** Each text is a key and its version. */
    static byte[] entries(String... texts) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (String text : texts) {
            String[] parts = text.split("=");
            out.writeBytes(new BackupEntry(parts[0], Long.parseLong(parts[1]), 0, "a/b", new byte[1]).encode());
        }
        return out.toByteArray();
    }

    private static Map<String, Long> resolve(FrameSpool spool) throws IOException {
        Map<String, Long> versions = new LinkedHashMap<>();
        spool.resolve(entry -> assertNull(versions.put(entry.key(), entry.version()), entry.key()), done -> {});
        return versions;
    }
}
