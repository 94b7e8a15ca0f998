package io.trivet.transport.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.settings.HostPort;
import io.trivet.transport.message.BusGreeting;
import io.trivet.transport.message.EventBusAddresses;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class AddressBookTest {
    private static final HostPort BUS = new HostPort("192.0.2.1", 5801);
    private static final Optional<UUID> OURS = Optional.of(new UUID(0, 1));

    private long now;
    private final AddressBook book = new AddressBook(() -> now);

    @Test
    void anAbsentSessionKeepsItsRouteButGetsNoTopicsUntilItGreets() {
        book.add("a", BUS);
        now += TimeUnit.DAYS.toMillis(1);
        book.update(Set.of(), session -> true);

        assertEquals(List.of("a"), book.receiversOf(EventBusAddresses.remote("w1.example", "a", "main")));
        assertEquals(List.of("a"), book.receiversOf(EventBusAddresses.GREETINGS));
        assertEquals(List.of(), book.receiversOf(EventBusAddresses.MAPS));

        assertTrue(book.admit(new BusGreeting(Optional.empty(), "a", new HostPort("192.0.2.66", 1)), OURS));
        assertEquals(List.of("a"), book.receiversOf(EventBusAddresses.MAPS));
        assertEquals(Optional.of(BUS), book.busOf("a"), "a greeting cannot redirect a session");
    }

    @Test
    void forgetsAnAbsentSessionThatWillNotReturn() {
        book.add("listed", BUS);
        book.add("removed", BUS);
        now += AddressBook.PRESENT_MILLIS + 1;
        book.update(Set.of("listed"), session -> false);

        assertEquals(List.of("listed"), book.receiversOf(EventBusAddresses.GREETINGS));
    }

    @Test
    void aGreetingIntroducesOnlyANodeOfTheSameCluster() {
        assertFalse(book.admit(new BusGreeting(Optional.of(new UUID(0, 2)), "a", BUS), OURS));
        assertFalse(book.admit(new BusGreeting(OURS, "a", BUS), Optional.empty()));
        assertFalse(book.admit(new BusGreeting(Optional.empty(), "a", BUS), Optional.empty()));
        assertEquals(Optional.empty(), book.busOf("a"));
        assertTrue(book.admit(new BusGreeting(OURS, "a", BUS), OURS));
    }

    @Test
    void aSeedGetsOnlyGreetings() {
        book.setSeeds(List.of(BUS));
        String topic = EventBusAddresses.SEED_GREETINGS_PREFIX + "test";
        List<String> greeted = book.receiversOf(topic);
        assertEquals(
                List.of(Optional.of(BUS)), greeted.stream().map(book::busOf).toList());
        assertEquals(List.of(), book.receiversOf(EventBusAddresses.MAPS));

        book.setSeeds(List.of());
        assertEquals(List.of(), book.receiversOf(topic));
    }

    @Test
    void isBounded() {
        IntStream.rangeClosed(0, AddressBook.MAX_SESSIONS).forEach(i -> book.add("s" + i, BUS));

        assertEquals(AddressBook.MAX_SESSIONS, book.presentSessions().size());
    }
}
