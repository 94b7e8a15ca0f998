package io.trivet.local.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.trivet.local.tools.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the path, lock and PID files of a cluster directory. */
class ClusterDirectoryTest {
    @TempDir
    Path directory;

    @Test
    void resolvesLinksBeforeTheDirectoryExists() throws IOException {
        Path link = Files.createSymbolicLink(directory.resolve("link"), directory);
        ClusterDirectory before = ClusterDirectory.at(link.resolve("new/data"));
        assertEquals(ClusterDirectory.at(directory.resolve("new/data")), before);
        Files.createDirectories(directory.resolve("new/data"));
        assertEquals(before, ClusterDirectory.at(link.resolve("new/data")));
    }

    /** A power failure can leave the file empty. */
    @Test
    void ignoresAnEmptyPidFile() throws IOException {
        Files.createFile(BackgroundLauncher.pidFile(directory));
        assertEquals(Optional.empty(), BackgroundLauncher.find(directory, "mark"));
    }

    /** An unknown setting reaches every node, which then reports it. */
    @Test
    void givesEachNodeTheSettingsOfItsRole() throws IOException {
        ClusterDirectory cluster = ClusterDirectory.at(directory);
        Files.writeString(
                cluster.settingsFile(), "{\"WATCH_VALUE_SIZE\": 1, \"PARTITIONS\": 2, \"ZONE\": 3, \"X\": 4}");
        assertEquals(
                List.of(Set.of("PARTITIONS", "ZONE", "X"), Set.of("WATCH_VALUE_SIZE", "ZONE", "X")),
                new ClusterSpec(1, 1, 8000)
                        .nodes().stream()
                                .map(node -> cluster.extraSettings(node).fieldNames())
                                .toList());
    }

    @Test
    void isChangedByOneCommandAtATime() {
        ClusterDirectory clusterDirectory = ClusterDirectory.at(directory);
        clusterDirectory.withLock(() -> assertFalse(clusterDirectory.tryWithLock(() -> fail("two at a time"))));
        assertTrue(clusterDirectory.tryWithLock(() -> {}));
    }

    @Test
    void doesNotQuoteInvalidSettings() throws IOException {
        ClusterDirectory cluster = ClusterDirectory.at(directory);
        Files.writeString(cluster.settingsFile(), "{\"TOKEN\": s3cret}");
        NodeSpec node = ClusterSpec.DEFAULT.nodes().get(0);
        assertFalse(assertThrows(UserError.class, () -> cluster.extraSettings(node))
                .getMessage()
                .contains("s3cret"));
    }
}
