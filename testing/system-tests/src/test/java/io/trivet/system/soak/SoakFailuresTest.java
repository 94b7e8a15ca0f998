package io.trivet.system.soak;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.trivet.system.support.ProgressLog;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SoakFailuresTest {
    @Test
    void goesOnAfterFailuresAndReportsAllInTheEnd() {
        List<Integer> saved = new ArrayList<>();
        SoakFailures failures = new SoakFailures(new ProgressLog(), saved::add);

        assertFalse(failures.check("the bank", () -> fail("too few")));
        assertFalse(failures.check("the locks", () -> Long.parseLong("none")));
        assertTrue(failures.check("the view", () -> {}));

        assertEquals(List.of(1, 2), saved);
        String report = assertThrows(AssertionError.class, failures::assertNone).getMessage();
        assertTrue(report.matches("(?s).*the bank.*too few.*the locks.*none.*"), report);
    }
}
