package io.trivet.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.fixture.TestRun;
import io.trivet.fixture.Waits;
import io.trivet.local.cluster.TlsMode;
import io.trivet.system.backup.ShellRun;
import io.trivet.system.cluster.LocalTestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fills a new cluster from files that the real release 1.3.0 has written. Never change those files. */
class OldBackupIT {
    private static final Path SAMPLES = TestRun.ROOT.resolve("testing/system-tests/src/test/resources/release-1.3.0");
    private static final String USER = """
            "name":"shop","role":"client","read":["shop/"],"write":["shop/"]""";
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @TempDir
    private Path directory;

    private Map<String, String> environment;

    @Test
    void restoresTheKeysAndTheUsersAndImportsTheExport() throws IOException {
        try (ClusterFixture fixture = new ClusterFixture(0, 1, Path.of("target", "old-backup-logs"))) {
            fixture.run(() -> {
                start(fixture.cluster());

                run("trivet restore \"$samples/shop.backup\"; trivet backup --to new.backup");
                assertEquals(
                        sample("keys.json"),
                        run("trivet backup inspect new.backup --values --output json | LC_ALL=C sort"));

                run("trivet import copy/ <\"$samples/export.json\"");
                assertEquals(sample("export.json"), run("trivet export copy/"));

                run("trivet restore \"$samples/shop.backup\" --users --yes");
                Waits.within(LIMIT).untilAsserted(() -> {
                    String user = run("trivet whoami --token-file \"$samples/shop.token\" --output json");
                    assertTrue(user.contains(USER), user);
                });
            });
        }
    }

    private void start(LocalTestCluster cluster) throws IOException {
        cluster.start(TlsMode.ALL);
        environment = Map.of(
                "TRIVET_URL", "https://127.0.0.1:" + cluster.node("w1").port(),
                "TRIVET_CACERT", cluster.data().resolve("certs/ca.crt").toString(),
                "TRIVET_TOKEN",
                        Files.readString(cluster.data().resolve("token")).strip(),
                "samples", SAMPLES.toString());
    }

    private String run(String script) throws IOException {
        return new ShellRun(script, directory, environment).output();
    }

    private static String sample(String name) throws IOException {
        return Files.readString(SAMPLES.resolve(name));
    }
}
