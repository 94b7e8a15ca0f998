package io.trivet.junit5;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.trivet.client.TrivetClient;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Each test runs twice, so that the second run sees what the first one has left. */
@ExtendWith(TrivetExtension.class)
final class TrivetExtensionIT {
    @RepeatedTest(2)
    void aTestStartsWithoutKeys(TrivetClient client) {
        assertEquals(1, client.increment("a/ü +%", 1).await());
    }

    @Test
    void anUnknownNodeIsRejected(TrivetCluster cluster) {
        assertEquals(
                "Unknown node 'c1'. This cluster has w1.",
                assertThrows(IllegalArgumentException.class, () -> cluster.pause("c1"))
                        .getMessage());
    }

    @Nested
    @WithTrivet(workers = 3, keepData = true)
    final class WithFaults {
        @RepeatedTest(2)
        void aTestStartsWithoutFaults(TrivetClient client, TrivetCluster cluster, RepetitionInfo run)
                throws IOException {
            for (String url : cluster.urls()) {
                HttpURLConnection health = (HttpURLConnection)
                        URI.create(url + "/health/live").toURL().openConnection();
                health.setReadTimeout(30_000);
                assertEquals(200, health.getResponseCode());
            }
            if (run.getCurrentRepetition() == 1) {
                cluster.pause(cluster.leaderOf("runs"));
                cluster.kill("c1");
            }

            assertEquals(run.getCurrentRepetition(), client.increment("runs", 1).await());
        }
    }
}
