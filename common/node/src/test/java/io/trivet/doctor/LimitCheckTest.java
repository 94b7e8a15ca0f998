package io.trivet.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.limit.Limit;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.transport.message.NodeInventory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LimitCheckTest {
    private long now;
    private final LimitRegistry limits = new LimitRegistry(() -> now, Map.of());

    private List<String> findings() {
        NodeInventory inventory =
                new NodeInventory(0, LimitCheck.readingsOf(limits).toList(), List.of());
        Examination found = new Examination(
                "w1",
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Map.of(),
                Optional.empty(),
                Map.of("w2", inventory),
                List.of(),
                Map.of(),
                List.of(),
                0);
        return new LimitCheck(found)
                .limits().findings().stream()
                        .map(finding -> finding.status() + ": " + finding.what())
                        .toList();
    }

    @Test
    void namesAPartitionThatKeepsRefusingRequests() {
        Limit keys = limits.newScope(3).open(LimitName.CACHED_KEYS, 10);
        keys.add(10);
        keys.refuse();
        assertEquals(List.of(), findings());

        now += 4_000;
        keys.refuse();
        assertEquals(
                List.of("PROBLEM: w2 has refused work for partition 3 for 4 s, because its limit 'cached-keys'"
                        + " stays full."),
                findings());

        keys.release(1);
        assertEquals(List.of(), findings());
    }
}
