package io.trivet.system.cluster;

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

/** Tests that the full-disk fault reaches every PostgreSQL process. */
final class ProcessFaultsIT {
    @TempDir
    Path directory;

    static boolean hasPrlimit() {
        return Files.isExecutable(ProcessFaults.PRLIMIT);
    }

    private static Set<String> limits(List<Long> pids) throws IOException {
        Set<String> limits = new TreeSet<>();
        for (long pid : pids) {
            try {
                Files.readAllLines(Path.of("/proc", Long.toString(pid), "limits")).stream()
                        .filter(line -> line.startsWith("Max file size"))
                        .map(line -> line.split(" {2,}")[1])
                        .forEach(limits::add);
            } catch (NoSuchFileException exited) {
                assertTrue(pid != pids.get(0), "only a backend process may have exited");
            }
        }
        return limits;
    }

    /** With this WAL level, an idle PostgreSQL writes nothing. A failed background write would crash it. */
    @Test
    @EnabledIf("hasPrlimit")
    void setsAndLiftsTheFileSizeLimit() throws IOException {
        try (PostgresServer server = PostgresServer.temporary(Map.of("wal_level", "minimal"))) {
            Path database = Files.createSymbolicLink(directory.resolve("pg1"), server.home());
            List<Long> pids = ProcessFaults.process(database).orElseThrow().processTree();
            assertFalse(pids.isEmpty());
            ProcessFaults.setDiskFull(database, true);
            assertEquals(Set.of("8192"), limits(pids));
            ProcessFaults.setDiskFull(database, false);
            assertEquals(Set.of("unlimited"), limits(pids));
        }
    }
}
