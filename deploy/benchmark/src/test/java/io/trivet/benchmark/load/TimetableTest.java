package io.trivet.benchmark.load;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class TimetableTest {
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    @Test
    void allTakeTurnsAtEqualDistances() {
        Timetable timetable = new Timetable(7, 100, 4);
        assertEquals(7, timetable.dueNanos(0, 0));
        assertEquals(7 + NANOS_PER_SECOND / 100, timetable.dueNanos(1, 0));
        assertEquals(7 + NANOS_PER_SECOND / 100 * 4, timetable.dueNanos(0, 1));
    }

    @Test
    void itDoesNotDrift() {
        Timetable timetable = new Timetable(0, 3, 1);
        assertEquals(1_000 * NANOS_PER_SECOND, timetable.dueNanos(0, 3_000));
    }
}
