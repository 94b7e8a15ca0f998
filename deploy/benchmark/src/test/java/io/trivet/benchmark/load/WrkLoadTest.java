package io.trivet.benchmark.load;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.deploy.tools.Cancellation;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WrkLoadTest {
    private static List<Integer> distribution(int nodes, int connections, int first) {
        List<Integer> ports = IntStream.range(0, nodes).boxed().toList();
        WrkLoad wrk = new WrkLoad(Path.of("load.lua"), ports, connections, List.of(), first, new Cancellation());
        return ports.stream().map(wrk::connectionsTo).toList();
    }

    @Test
    void connectionsAreSharedOutEqually() {
        assertEquals(List.of(16, 16, 16, 16), distribution(4, 64, 0));
        assertEquals(List.of(22, 21, 21), distribution(3, 64, 0));
        assertEquals(List.of(85, 86, 85), distribution(3, 256, 1));
    }

    @Test
    void aSingleOneGoesToAnotherNodeInEachRound() {
        assertEquals(List.of(1, 0, 0), distribution(3, 1, 0));
        assertEquals(List.of(0, 0, 1), distribution(3, 1, 2));
        assertEquals(List.of(1, 0, 0), distribution(3, 1, 3));
    }
}
