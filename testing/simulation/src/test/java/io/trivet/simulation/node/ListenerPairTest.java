package io.trivet.simulation.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ListenerPairTest {
    /** All events have empty defaults, so the compiler would not notice a new event that the workers never get. */
    @Test
    void passesOnEveryEvent() {
        assertEquals(
                List.of(),
                Stream.of(ListenerPair.class.getMethods())
                        .filter(Method::isDefault)
                        .toList());
    }
}
