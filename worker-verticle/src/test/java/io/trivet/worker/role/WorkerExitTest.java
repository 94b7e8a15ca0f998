package io.trivet.worker.role;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.membership.ProcessExit;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class WorkerExitTest {
    private final List<Integer> codes = new ArrayList<>();
    private final List<String> messages = new ArrayList<>();
    private final WorkerExit exit = new WorkerExit((code, reason) -> {
        codes.add(code);
        messages.add(reason);
    });

    @Test
    void reportsTheClassOfAnExceptionWithoutMessage() {
        exit.fatalError(new IllegalStateException());
        exit.fatalError(new IllegalStateException("no such host"));
        assertEquals(List.of("java.lang.IllegalStateException", "no such host"), messages);
        assertEquals(List.of(ProcessExit.NEEDS_OPERATOR, ProcessExit.NEEDS_OPERATOR), codes);
    }

    @Test
    void doesNotSuggestErasingADatabaseInUse() {
        exit.databaseTakenOver("another process has started on its database");
        assertTrue(messages.get(0).contains("another process has started on its database"));
        assertFalse(messages.get(0).contains("refill"));
    }
}
