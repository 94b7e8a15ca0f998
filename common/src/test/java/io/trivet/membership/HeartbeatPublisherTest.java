package io.trivet.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.Heartbeat;
import io.trivet.transport.message.HeartbeatCodec;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A controller, and two workers that it may have heard; what is published reaches nobody here. */
final class HeartbeatPublisherTest {
    private final InMemoryNetwork street = new InMemoryNetwork();
    private final InMemoryNode here = street.addNode("c1", 5_000);
    private final InMemoryNode one = street.addNode("w1", 0);
    private final InMemoryNode two = street.addNode("w2", 0);
    private final List<String> reached = new ArrayList<>();
    private Optional<Heartbeat> own = Optional.of(MembershipSamples.controller(here, "c1", 0));

    HeartbeatPublisherTest() {
        street.open(one.address(EventBusAddresses.HEARTBEAT_ENDPOINT), body -> reached.add("w1 " + name(body)));
        street.open(two.address(EventBusAddresses.HEARTBEAT_ENDPOINT), body -> reached.add("w2 " + name(body)));
        street.open(here.address(EventBusAddresses.HEARTBEAT_ENDPOINT), body -> reached.add("c1 " + name(body)));
        new HeartbeatPublisher(here, here.nodeList(), here.scheduler()).start(() -> own);
    }

    private static String name(Buffer body) {
        return HeartbeatCodec.decode(body).node().name();
    }

    private void hear(InMemoryNode whom, int number) {
        here.nodeList().onHeartbeat(MembershipSamples.worker(whom, number, 1, 1, Map.of()));
    }

    @Test
    void whoeverWasHeardIsToldEvenIfNothingThatIsPublishedReachesHim() {
        hear(one, 1);
        here.nodeList().onHeartbeat(own.orElseThrow());
        street.advance(600);
        assertEquals(List.of("w1 c1"), reached, "not who was not heard, and not itself");
        hear(two, 2);
        street.advance(500);
        assertEquals(List.of("w1 c1", "w1 c1", "w2 c1"), reached);
    }

    @Test
    void whoHasFallenSilentIsNotToldUntilHeIsHeardAgain() {
        hear(one, 1);
        street.advance(4_000);
        int told = reached.size();
        street.advance(2_000);
        assertEquals(told, reached.size());
        hear(one, 1);
        street.advance(600);
        assertEquals(told + 1, reached.size());
    }

    @Test
    void itIsPublishedToo() {
        street.advance(1_100);
        assertEquals(3, here.published().size());
        own = Optional.empty();
        street.advance(2_000);
        assertEquals(3, here.published().size(), "nothing is told outside of the cluster");
    }
}
