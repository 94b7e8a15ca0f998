package io.trivet.deploy.walk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

final class LocalPartsTest {
    @TempDir
    Path directory;

    static boolean hasPrlimit() {
        return Files.isExecutable(LocalParts.PRLIMIT);
    }

    private static Set<String> limits(List<Long> pids) throws IOException {
        Set<String> limits = new TreeSet<>();
        for (long pid : pids) {
            try {
                Files.readAllLines(Path.of("/proc", Long.toString(pid), "limits")).stream()
                        .filter(line -> line.startsWith("Max file size"))
                        .map(line -> line.split(" {2,}")[1])
                        .forEach(limits::add);
            } catch (NoSuchFileException over) {
                assertTrue(pid != pids.get(0), "only a connection's process may have ended");
            }
        }
        return limits;
    }

    /** At this level PostgreSQL writes nothing unasked: a write that fails right after its start would be its end. */
    @Test
    @EnabledIf("hasPrlimit")
    void aDiskIsReallyFullUntilItIsNotAnyMore() throws IOException {
        try (PostgresServer server = PostgresServer.temporary(Map.of("wal_level", "minimal"))) {
            Path its = Files.createSymbolicLink(directory.resolve("pg1"), server.home());
            List<Long> pids = LocalParts.process(its).orElseThrow().processTree();
            assertFalse(pids.isEmpty());
            LocalParts.setFull(its, true);
            assertEquals(Set.of("8192"), limits(pids));
            LocalParts.setFull(its, false);
            assertEquals(Set.of("unlimited"), limits(pids));
        }
    }
}
