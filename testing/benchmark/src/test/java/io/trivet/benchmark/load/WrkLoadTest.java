package io.trivet.benchmark.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.local.tools.Cancellation;
import io.trivet.local.tools.UserError;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WrkLoadTest {
    private static final String OUTPUT = """
            Running 5s test @ http://127.0.0.1:18001
            bench 1000 requests 5000000 us 0 connect 0 read 0 write 0 timeout 0 status
            bench 50.00 is 1200
            bench 99.00 is 9000
            bench 100.00 is 20000
            """;

    private static List<Integer> distribution(int nodes, int connections, int first) {
        List<Integer> ports = IntStream.range(0, nodes).boxed().toList();
        WrkLoad wrk = new WrkLoad(Path.of("load.lua"), ports, connections, List.of(), first, new Cancellation());
        return ports.stream().map(wrk::connectionsTo).toList();
    }

    @Test
    void distributesConnectionsEvenly() {
        assertEquals(List.of(16, 16, 16, 16), distribution(4, 64, 0));
        assertEquals(List.of(22, 21, 21), distribution(3, 64, 0));
        assertEquals(List.of(85, 86, 85), distribution(3, 256, 1));
    }

    @Test
    void singleConnectionRotatesBetweenRounds() {
        assertEquals(List.of(1, 0, 0), distribution(3, 1, 0));
        assertEquals(List.of(0, 0, 1), distribution(3, 1, 2));
        assertEquals(List.of(1, 0, 0), distribution(3, 1, 3));
    }

    @Test
    void parsesResponseCounts() {
        LoadSample sample = WrkLoad.parse(OUTPUT);
        assertEquals(1_000, sample.operations());
        assertEquals(200, sample.rate(), 0.001);
        assertEquals(0, sample.errors());
        assertTrue(sample.remarks().isEmpty());
    }

    @Test
    void parsesLatencies() {
        LatencyHistogram latencies = WrkLoad.parse(OUTPUT).latencies();
        assertEquals(1.2, latencies.percentileMillis(50));
        assertEquals(9, latencies.percentileMillis(99));
        assertEquals(20, latencies.percentileMillis(99.9));
    }

    @Test
    void errorStatusCountsAsFailure() {
        LoadSample sample = WrkLoad.parse(OUTPUT.replace("0 timeout 0 status", "2 timeout 30 status"));
        assertEquals(970, sample.operations());
        assertEquals(32, sample.errors());
        assertEquals(List.of("2 x timeout", "30 x error status"), sample.remarks());
    }

    @Test
    void quotesUnparsableOutputInTheError() {
        UserError error = assertThrows(
                UserError.class, () -> WrkLoad.parse("unable to connect to 127.0.0.1:1 Connection refused"));
        assertTrue(error.getMessage().contains("unable to connect"));
    }
}
