package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.limit.LimitName;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Does for the HTTP layer what the simulation does for the limits of the protocol. */
final class HttpLoadIT {
    private static final int MIN_SEEDS = Integer.getInteger("http.seeds", 8);

    /** Timing decides which limits a seed reaches, so further seeds aim at the limits that are still missing. */
    private static final int MAX_SEEDS = MIN_SEEDS + 500;

    @Test
    void theLoadsReachEveryLimitAndLeaveNothingBehind() {
        Set<LimitName> unreached = Stream.of(LimitName.values())
                .filter(name -> name.name().startsWith("HTTP_"))
                .collect(Collectors.toCollection(TreeSet::new));

        for (int seed = 1; seed <= MAX_SEEDS; seed++) {
            if (seed <= MIN_SEEDS || unreached.contains(HttpLoad.aimOf(seed))) {
                unreached.removeAll(HttpLoad.run(seed));
            }
        }

        assertEquals(Set.of(), unreached, "Add these limits to the targets of HttpLoad");
    }
}
