package io.trivet.operator;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.operator.plan.ClusterReport.Worker;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each line has the zones of the machines, the zones that the workers know, and their replicas of 128 partitions. */
final class WorkerZonesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a b c c | a b c c | 128 128 64 64 | none
            a b c c | a b c c | 120 120 72 72 | The zone c holds a majority
            a a b b | a a b b | 96 96 96 96   | The zone a holds a majority
            a b c c | a b c - | 96 96 96 96   | w3 does not know its zone
            a b c c | - - - - | 96 96 96 96   | w0 does not know its zone
            a a a a | - - - - | 96 96 96 96   | none
            - - - - | - - - - | 96 96 96 96   | none
            a a a a | a a a b | 128 128 128 0 | none
            """)
    void reportsAZoneThatMustNotFail(String machines, String known, String replicas, String expected) {
        List<Worker> workers = new ArrayList<>();
        Map<String, String> zones = new HashMap<>();
        for (int i = 0; i < 4; i++) {
            zones.put("w" + i, word(machines, i));
            workers.add(
                    new Worker("w" + i, i, word(known, i), true, false, Integer.parseInt(word(replicas, i)), false));
        }
        String risk = WorkerZones.risk(workers, zones, 3).orElse("none");
        assertTrue(risk.startsWith(expected), risk);
    }

    private static String word(String words, int index) {
        return words.split(" ")[index].replace("-", "default");
    }
}
