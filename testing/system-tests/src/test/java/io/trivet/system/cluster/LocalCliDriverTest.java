package io.trivet.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.system.cluster.HostShell.Result;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a command is retried while the cluster is locked. */
class LocalCliDriverTest {
    /** Imitates a deploy/local that is busy only on its first run. The JVM's notice precedes the message. */
    private static final String BUSY_ONCE = """
            data=$1
            echo 'Picked up JAVA_TOOL_OPTIONS: -XX:TieredStopAtLevel=1'
            mkdir "$data/seen" 2>/dev/null || { echo done; exit 0; }
            echo "Another command is running on the cluster in $data. Try again when it has finished."
            exit 1
            """;

    @TempDir
    private Path data;

    @Test
    void waitsForTheEndOfAnotherCommand() {
        LocalCliDriver local = new LocalCliDriver(List.of("sh", "-c", BUSY_ONCE), data);

        Result result = local.tryRun("start", "w2");

        assertEquals(0, result.code(), result::text);
    }
}
