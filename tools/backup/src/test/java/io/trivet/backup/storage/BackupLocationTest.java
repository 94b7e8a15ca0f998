package io.trivet.backup.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.backup.format.BackupHeader;
import io.trivet.backup.format.BackupWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupLocationTest {
    private static final String BECAUSE_LATER = " without counting it, because its date is later than this backup's.";

    private final List<String> notes = new ArrayList<>();

    @TempDir
    Path directory;

    private BackupLocation folder() {
        return BackupLocation.parse(directory.toString(), Map.of());
    }

    private BackupLocation backup(int second, String prefix) throws IOException {
        return backup(header("ours", second, prefix));
    }

    private BackupLocation backup(BackupHeader header) throws IOException {
        BackupLocation file = folder().fileFor(header.moment(), header.prefix());
        try (OutputStream out = Files.newOutputStream(Path.of(file.toString()))) {
            new BackupWriter(out, header).finish();
        }
        return file;
    }

    private static BackupHeader header(String cluster, int second, String prefix) {
        return new BackupHeader(cluster, Instant.ofEpochSecond(second), prefix, "1.0.0", 0);
    }

    @Test
    void deletesOnlyOlderBackupsOfTheSamePrefix() throws IOException {
        Files.createFile(directory.resolve("trivet-19700101T000000Z.backup.copy"));
        backup(1, "");
        backup(2, "a-");
        BackupLocation older = backup(3, "a/");
        BackupLocation overtaken = backup(4, "a/");
        BackupLocation newer = backup(5, "a/");
        overtaken.deleteOlderBackups(header("ours", 4, "a/"), 1, notes::add);
        assertEquals(List.of("Kept " + newer + BECAUSE_LATER, "Deleted " + older + "."), notes);
        assertEquals(5, folder().folder().list().size());
    }

    @Test
    void neitherDeletesNorCountsBackupsThatMayBeOfAnotherCluster() throws IOException {
        BackupLocation foreign = backup(header("lost", 1, ""));
        BackupLocation oldest = backup(2, "");
        BackupLocation second = backup(3, "");
        BackupLocation unreadable = backup(4, "");
        Files.write(Path.of(unreadable.toString()), new byte[0]);
        BackupLocation newest = backup(5, "");
        newest.deleteOlderBackups(header("ours", 5, ""), 2, notes::add);
        assertEquals(
                Set.of(foreign.name(), second.name(), unreadable.name(), newest.name()),
                Set.copyOf(folder().folder().list()));
        assertEquals(
                List.of(
                        "Kept " + unreadable + ", because its cluster cannot be read: the file is not a Trivet"
                                + " backup, or its start is damaged.",
                        "Kept " + foreign + ", because it is from another cluster.",
                        "Deleted " + oldest + "."),
                notes);
    }

    @Test
    void aFolderMeansItsNewestBackupThatHasTheWantedKeys() throws IOException {
        BackupLocation shop = backup(3, "shop/");
        assertThrows(IOException.class, () -> folder().newestFile(""));
        backup(1, "");
        BackupLocation all = backup(2, "");
        assertEquals("trivet-19700101T000002Z.backup", folder().newestFile("").name());
        assertEquals(all.name(), folder().newestFile("other/").name());
        assertEquals(shop.name(), folder().newestFile("shop/").name());
    }

    @Test
    void aFolderDoesNotChooseBetweenClusters() throws IOException {
        BackupLocation lost = backup(header("lost", 1, ""));
        backup(header("half-restored", 2, ""));
        String message =
                assertThrows(IOException.class, () -> folder().newestFile("")).getMessage();
        assertTrue(message.contains(lost + " (the newest of lost)"), message);
    }

    @Test
    void aBackupFromTheFutureDisplacesNoOtherBackup() throws IOException {
        Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
        BackupLocation future = backup(new BackupHeader("ours", tomorrow, "", "1.0.0", 0));
        assertEquals(future.name(), folder().newestFile("").name());
        BackupLocation oldest = backup(1, "");
        backup(2, "");
        backup(3, "").deleteOlderBackups(header("ours", 3, ""), 2, notes::add);
        assertEquals(List.of("Kept " + future + BECAUSE_LATER, "Deleted " + oldest + "."), notes);
        assertThrows(IOException.class, () -> folder().newestFile(""));
    }

    @Test
    void onlyACommitReplacesAFile() throws IOException {
        Path file = Files.writeString(directory.resolve("a"), "old");
        Files.setLastModifiedTime(Files.createFile(directory.resolve(".trivet-1.partial")), FileTime.fromMillis(1));
        try (PendingFile pending = folder().folder().create("a", 1)) {
            pending.write('x');
        }
        assertEquals(Set.of("a"), Set.copyOf(folder().folder().list()));
        assertEquals("old", Files.readString(file));
        try (PendingFile pending = folder().folder().create("a", 1)) {
            pending.write('y');
            assertEquals(1, pending.commit());
        }
        assertEquals("y", Files.readString(file));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    }

    /** The attack is a race, so it gets many attempts. */
    @Test
    void theOwnerOfTheDirectoryCannotRedirectABackup(@TempDir Path elsewhere) throws IOException {
        Path victim = Files.createFile(elsewhere.resolve("victim"));
        BackupFolder folder = folder().folder();
        CompletableFuture<Void> backups = CompletableFuture.runAsync(() -> {
            for (int i = 0; i < 5_000; i++) {
                try (PendingFile pending = folder.create("a", 1)) {
                    pending.write('x');
                } catch (IOException refused) {
                    // The backup has noticed the link.
                }
            }
        });
        while (!backups.isDone()) {
            Path link = Files.createSymbolicLink(elsewhere.resolve("link"), victim);
            for (String name : folder.list().stream().limit(1).toList()) {
                Files.move(link, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
                Files.deleteIfExists(directory.resolve(name));
            }
            Files.deleteIfExists(link);
        }
        backups.join();
        assertEquals(0, Files.size(victim));
    }

    @Test
    void refusesTargetsThatAreNoFiles() {
        for (String text : List.of("", "-", "/dev/null", "/dev/stdout", "gs://a/b", "s3://", "s3:/a", "s3://a//b")) {
            assertThrows(IllegalArgumentException.class, () -> BackupLocation.parse(text, Map.of()), text);
        }
    }

    @Test
    void findsTheUrlOfABucket() {
        assertEquals("https://a.s3.eu-west-1.amazonaws.com", S3Bucket.urlOf("a", "eu-west-1", Map.of()));
        assertEquals("https://s3.eu-west-1.amazonaws.com/a.b", S3Bucket.urlOf("a.b", "eu-west-1", Map.of()));
        assertEquals("https://s/a", S3Bucket.urlOf("a", "r", Map.of("AWS_ENDPOINT_URL", "https://s:443/")));
        assertEquals("http://s:443/a", S3Bucket.urlOf("a", "r", Map.of("AWS_ENDPOINT_URL", "http://s:443")));
    }
}
