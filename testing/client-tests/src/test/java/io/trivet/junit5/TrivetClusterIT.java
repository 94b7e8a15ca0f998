package io.trivet.junit5;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.postgres.ProcessControl;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class TrivetClusterIT {
    @Test
    void equalOptionsShareACluster() {
        assertSame(
                TrivetCluster.shared(new TrivetClusterOptions()),
                TrivetCluster.shared(new TrivetClusterOptions().setWorkers(1)));
    }

    @Test
    void aFailedStartShowsTheLog() {
        TrivetClusterOptions options = new TrivetClusterOptions().putSetting("MAX_VALUE_SIZE", "huge");
        String message = assertThrows(IllegalStateException.class, () -> TrivetCluster.start(options))
                .getMessage();
        assertTrue(message.contains("w1 exited") && message.contains("MAX_VALUE_SIZE"), message);
    }

    @Test
    @Timeout(300)
    void nothingSurvivesAKilledJvm() throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process owner = new ProcessBuilder(java, "-cp", System.getProperty("java.class.path"), Owner.class.getName())
                .redirectErrorStream(true)
                .start();
        try {
            URI postgres = owner.inputReader()
                    .lines()
                    .filter(line -> line.startsWith("postgresql:"))
                    .map(URI::create)
                    .findFirst()
                    .orElseThrow();
            List<ProcessControl> processes = owner.descendants()
                    .map(process -> new ProcessControl(process.pid(), "java"))
                    .toList();
            assertEquals(2, processes.size());

            owner.destroyForcibly();

            processes.forEach(process -> assertTrue(process.awaitExit(Duration.ofMinutes(1))));
            assertThrows(IOException.class, () -> new Socket(postgres.getHost(), postgres.getPort()).close());
        } finally {
            owner.destroyForcibly();
        }
    }

    /** Pauses its node, which then cannot end by itself. */
    static final class Owner {
        public static void main(String[] arguments) throws IOException {
            TrivetCluster cluster = TrivetCluster.start(new TrivetClusterOptions()
                    .putSetting("TOKEN", UUID.randomUUID().toString()));
            cluster.newClient().put("with", "token").await();
            cluster.pause("w1");
            System.out.println(cluster.postgresUri("w1"));
            System.in.read();
        }
    }
}
