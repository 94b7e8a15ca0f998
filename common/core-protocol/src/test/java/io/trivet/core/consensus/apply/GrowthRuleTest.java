package io.trivet.core.consensus.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.data.Operation;
import io.trivet.core.topology.DiskLevel;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GrowthRuleTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # action  | bytes | stored bytes | refused from
            put       | 0     |              | FULL
            put       | 11    | 10           | FULL
            put       | 10    | 10           | EXHAUSTED
            put       | 10    | 9000         | EXHAUSTED
            put       | 5000  | 9000         | FULL
            increment | 0     |              | FULL
            increment | 0     | 1            | EXHAUSTED
            touch     | 0     | 10           |
            touch     | 0     | 9000         | EXHAUSTED
            acquire   | 0     |              | EXHAUSTED
            acquire   | 0     | 10           |
            renew     | 0     | 9000         |
            delete    | 0     | 9000         |
            """)
    void refusesOnlyGrowth(String name, int bytes, Integer storedBytes, DiskLevel refusedFrom) {
        WriteBatchFixture key = new WriteBatchFixture();
        if (storedBytes != null) {
            key.apply(WriteBatchFixture.put("1".repeat(storedBytes)));
        }
        Operation.Action action = switch (name) {
            case "put" -> WriteBatchFixture.put("1".repeat(bytes));
            case "increment" -> new Operation.Action.Increment(1);
            case "touch" -> new Operation.Action.Touch(1);
            case "acquire" -> new Operation.Action.Acquire(new UUID(0, 1), "", 1, 1, 0);
            case "renew" -> new Operation.Action.Renew(new UUID(0, 1));
            default -> WriteBatchFixture.DELETE;
        };
        for (DiskLevel level : DiskLevel.values()) {
            assertEquals(
                    refusedFrom != null && level.isAtLeast(refusedFrom),
                    GrowthRule.refuses(level, action, key.row().state(), false),
                    level.name());
        }
    }
}
