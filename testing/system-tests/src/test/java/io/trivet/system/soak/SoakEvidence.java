package io.trivet.system.soak;

import static org.junit.jupiter.api.Assertions.assertAll;

import io.trivet.system.check.DatabaseChecker;
import io.trivet.system.cluster.LocalTestCluster;
import io.trivet.system.support.ProgressLog;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.function.Executable;

/** Saves the state of a site that may be broken. */
public final class SoakEvidence {
    private SoakEvidence() {}

    /** Saves the logs, status, metrics, rows and threads of all nodes, as far as they respond. */
    public static void save(LocalTestCluster cluster, Vertx vertx, Path directory, ProgressLog progress) {
        List<Executable> parts = new ArrayList<>();
        parts.add(() -> cluster.saveDiagnostics(directory));
        parts.add(() -> new DatabaseChecker(vertx, cluster).saveRows(directory.resolve("rows")));
        for (String worker : cluster.workersWithData()) {
            parts.add(() -> Files.writeString(
                    directory.resolve(worker + "-threads"), ResourceUse.threadDump(cluster.pidOf(worker))));
        }
        try {
            assertAll(parts);
        } catch (AssertionError incomplete) {
            progress.log("Some files are missing in %s: %s", directory, incomplete.getMessage());
        }
    }
}
