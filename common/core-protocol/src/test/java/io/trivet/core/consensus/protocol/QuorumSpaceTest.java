package io.trivet.core.consensus.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.topology.DiskLevel;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuorumSpaceTest {
    private record Replicas(List<String> states) implements WorkerHealth {
        @Override
        public DiskLevel disk(int worker) {
            return hasDatabase(worker) ? DiskLevel.valueOf(states.get(worker)) : DiskLevel.OK;
        }

        @Override
        public boolean hasDatabase(int worker) {
            return !states.get(worker).equals("down");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # replicas             | level     | the first is spared
            OK down down           | OK        | false
            FULL LOW LOW           | OK        | false
            FULL FULL OK           | FULL      | false
            FULL down OK           | FULL      | false
            EXHAUSTED OK OK        | OK        | true
            EXHAUSTED FULL OK      | FULL      | true
            EXHAUSTED down OK      | EXHAUSTED | false
            EXHAUSTED EXHAUSTED OK | EXHAUSTED | false
            """)
    void theBestQuorumDecides(String states, DiskLevel level, boolean spared) {
        QuorumSpace space = space(states);
        assertEquals(level, space.level());
        assertEquals(spared, space.spares(0));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            FULL OK OK                    | false
            EXHAUSTED OK OK               | true
            EXHAUSTED down OK             | true
            EXHAUSTED EXHAUSTED FULL      | true
            EXHAUSTED EXHAUSTED EXHAUSTED | false
            """)
    void anExhaustedWorkerIsRepairedOnlyIfAllAreExhausted(String states, boolean postponed) {
        assertEquals(postponed, space(states).postponesRepairOf(0));
    }

    private static QuorumSpace space(String states) {
        return new QuorumSpace(new Replicas(List.of(states.split(" "))), PartitionConfig.of(0, WorkerSet.of(0, 1, 2)));
    }
}
