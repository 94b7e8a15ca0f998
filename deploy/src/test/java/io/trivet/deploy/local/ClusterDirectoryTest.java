package io.trivet.deploy.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where a cluster and its processes are found again. */
class ClusterDirectoryTest {
    @TempDir
    Path directory;

    @Test
    void isTheSameByEveryNameAndBeforeItIsMade() throws IOException {
        Path link = Files.createSymbolicLink(directory.resolve("link"), directory);
        ClusterDirectory before = ClusterDirectory.at(link.resolve("new/data"));
        assertEquals(ClusterDirectory.at(directory.resolve("new/data")), before);
        Files.createDirectories(directory.resolve("new/data"));
        assertEquals(before, ClusterDirectory.at(link.resolve("new/data")));
    }

    /** As a power cut may leave it. */
    @Test
    void holdsNoProcessWhereItsNumberIsLost() throws IOException {
        Files.createFile(DetachedProcess.pidFile(directory));
        assertEquals(Optional.empty(), LocalProcesses.in(directory, "mark"));
    }

    @Test
    void isChangedByOneCommandAtATime() {
        ClusterDirectory home = ClusterDirectory.at(directory);
        home.withLock(() -> assertFalse(home.tryWithLock(() -> fail("two at a time"))));
        assertTrue(home.tryWithLock(() -> {}));
    }

    @Test
    void isNamedInTheHelpAsItIs() {
        String help = Help.text("deploy/local", Path.of("/home/me@work/trivet"));
        assertTrue(help.contains("(/home/me@work/trivet)"), help);
    }
}
