package io.trivet.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class FairShareTest {
    private boolean hasSeveralUsers = true;
    private final FairShare share =
            new FairShare(LimitRegistry.unread().open(LimitName.HTTP_WATCHERS, 2_000), () -> hasSeveralUsers);

    private long takeAll(String user) {
        return IntStream.range(0, 3_000).filter(i -> share.tryTake(user, 1)).count();
    }

    @Test
    void eachUserLeavesANinthOfWhatItFinds() {
        assertEquals(1_777, takeAll("ann"));
        assertEquals(198, takeAll("bob"));
        assertEquals(22, takeAll("eve"));
        assertEquals(Optional.of("ann"), share.mainHolder());

        share.add("ann", -1_777);

        assertEquals(Map.of("bob", 198L, "eve", 22L), share.byUser());
        assertEquals(Optional.empty(), share.mainHolder());
    }

    @Test
    void theOnlyUserGetsEverythingAndIsNotBlamed() {
        hasSeveralUsers = false;

        assertEquals(2_000, takeAll("ann"));
        assertEquals(Optional.empty(), share.mainHolder());
    }

    @Test
    void aRequestDoesNotCompeteWithItself() {
        share.add("ann", 800);

        assertEquals(100, share.keptFromUser("ann", 0));
        assertEquals(0, share.keptFromUser("ann", 800));
    }
}
