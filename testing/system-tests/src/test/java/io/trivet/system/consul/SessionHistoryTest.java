package io.trivet.system.consul;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.system.check.GuaranteeViolation;
import io.trivet.system.consul.SessionHistory.Call;
import io.trivet.system.consul.SessionHistory.Outcome;
import io.trivet.system.consul.SessionHistory.Step;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A call is written as its step, outcome, start, end and index. Both sessions begin at 0, with a TTL of 50. */
class SessionHistoryTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ACQUIRE DONE 1 2, RELEASE UNKNOWN 3 9                  | ACQUIRE DONE 4 5
            ACQUIRE DONE 1 2, RENEW UNKNOWN 40 41                  | ACQUIRE DONE 60 61
            ACQUIRE DONE 1 2, WRITE DONE 3 90 4                    | ACQUIRE DONE 60 61, WRITE DONE 62 63 8
            ACQUIRE UNKNOWN 1 2, WRITE REFUSED 3 4, WRITE DONE 5 6 | ACQUIRE UNKNOWN 7 8
            """)
    void acceptsHoldersThatMayHaveTakenTurns(String first, String second) {
        SessionHistory.verify(List.of(session(first), session(second)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ACQUIRE DONE 1 2                                     | ACQUIRE DONE 3 4        | Two sessions
            ACQUIRE DONE 1 2, RENEW DONE 40 41                   | ACQUIRE DONE 60 61      | Two sessions
            ACQUIRE DONE 1 2, WRITE DONE 70 71                   | ACQUIRE DONE 60 61      | Two sessions
            ACQUIRE DONE 1 2, WRITE DONE 3 90 8                  | WRITE DONE 62 63 4      | Two sessions
            ACQUIRE REFUSED 1 2, WRITE DONE 3 4                  | ACQUIRE REFUSED 1 2     | was refused
            ACQUIRE DONE 1 2, WRITE REFUSED 3 4                  | ACQUIRE REFUSED 1 2     | too early
            ACQUIRE DONE 1 2, DESTROY DONE 3 4, WRITE DONE 5 6   | ACQUIRE REFUSED 1 2     | afterwards
            RENEW REFUSED 60 61, RENEW DONE 62 63                | ACQUIRE REFUSED 1 2     | after its end
            """)
    void catchesViolations(String first, String second, String expected) {
        List<SessionHistory> both = List.of(session(first), session(second));
        String message = assertThrows(GuaranteeViolation.class, () -> SessionHistory.verify(both))
                .getMessage();
        assertTrue(message.contains(expected), message);
    }

    @ParameterizedTest
    @CsvSource({"10, 39, 50", "10, 40, 0", "90, 99, 0", "91, 99, 50"})
    void dropsTheTtlOnlyIfAClockIsWrongWithinIt(long from, long until, long ttl) {
        assertEquals(
                ttl, session("RENEW DONE 40 41").withWrongClock(from, until).ttl());
    }

    private static SessionHistory session(String text) {
        List<Call> calls = Stream.of(("RENEW DONE 0 0, " + text).split(", "))
                .map(call -> (call + " 0").split(" "))
                .map(words -> new Call(
                        Step.valueOf(words[0]),
                        Outcome.valueOf(words[1]),
                        Long.parseLong(words[2]),
                        Long.parseLong(words[3]),
                        Long.parseLong(words[4])))
                .toList();
        return new SessionHistory("id", "lock", 50, calls);
    }
}
