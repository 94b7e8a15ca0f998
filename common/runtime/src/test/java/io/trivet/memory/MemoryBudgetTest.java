package io.trivet.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.memory.MemoryBudget.Priority;
import org.junit.jupiter.api.Test;

class MemoryBudgetTest {
    private final MemoryBudget budget = new MemoryBudget(LimitRegistry.unread(), 100);

    @Test
    void newRequestsLeaveRoomForLaterStages() {
        assertTrue(budget.tryReserve(70, Priority.NEW_REQUEST));
        assertFalse(budget.tryReserve(1, Priority.NEW_REQUEST));
        assertTrue(budget.tryReserve(20, Priority.TRANSFER));
        assertTrue(budget.tryReserve(10, Priority.SMALL));
        assertFalse(budget.tryReserve(1, Priority.SMALL));
        assertEquals(100, budget.used());
    }

    @Test
    void aPartIsBoundByItsOwnLimitAndByTheWhole() {
        MemoryBudget one = budget.part(LimitName.HTTP_MEMORY, 60);
        MemoryBudget other = budget.part(LimitName.HTTP_MEMORY, 60);
        assertFalse(one.tryReserve(61, Priority.SMALL));
        assertTrue(one.tryReserve(60, Priority.SMALL));
        assertFalse(other.tryReserve(41, Priority.SMALL));
        one.release(1);
        assertTrue(other.tryReserve(41, Priority.SMALL));
    }
}
