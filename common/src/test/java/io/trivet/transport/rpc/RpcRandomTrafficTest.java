package io.trivet.transport.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.rpc.RpcMetrics.Count;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Desks that talk to one another at random, each asking and answering. */
class RpcRandomTrafficTest {
    private static final int TURNS = 200;

    private final List<Talk> talks = new ArrayList<>();

    private record Talk(String key, Future<RpcResponse> answer) {}

    @Test
    void twoDesksAnswerEverythingWhenNothingIsLost() {
        talk(new RpcTestNetwork(1), 2, new Random(1));

        talks.forEach(this::assertAnswered);
    }

    @ParameterizedTest
    @ValueSource(longs = {2, 3, 4})
    void threeDesksAnswerEverythingInWhateverOrderItArrives(long seed) {
        talk(new RpcTestNetwork(seed).withFaults(0, 100), 3, new Random(seed));

        talks.forEach(this::assertAnswered);
    }

    @ParameterizedTest
    @ValueSource(longs = {5, 6, 7})
    void whatIsLostFailsAndAllElseIsAnswered(long seed) {
        List<RpcTestEndpoint> seats = talk(new RpcTestNetwork(seed).withFaults(0.2, 100), 3, new Random(seed));

        long unanswered =
                seats.stream().mapToLong(seat -> seat.count(Count.UNANSWERED)).sum();
        talks.stream().filter(talk -> talk.answer().failed()).forEach(talk -> {
            assertInstanceOf(RpcException.NoResponse.class, talk.answer().cause());
        });
        talks.stream().filter(talk -> talk.answer().succeeded()).forEach(this::assertAnswered);
        assertEquals(
                unanswered,
                talks.stream().filter(talk -> talk.answer().failed()).count());
        assertTrue(unanswered > 0 && unanswered < talks.size() / 2, "unanswered: " + unanswered);
    }

    /** Several turns are under way at once, so a parcel carries questions and answers. */
    private List<RpcTestEndpoint> talk(RpcTestNetwork network, int registry, Random random) {
        List<RpcTestEndpoint> seats = IntStream.range(0, registry)
                .mapToObj(i -> network.addNode("w" + i))
                .map(house -> house.openEndpoint("lane0", (from, request) -> slowly(network, random, request)))
                .toList();
        for (int turn = 0; turn < TURNS; turn++) {
            RpcTestEndpoint asker = seats.get(random.nextInt(registry));
            int many = random.nextInt(20);
            for (int i = 0; i < many; i++) {
                RpcTestEndpoint call = seats.get(random.nextInt(registry));
                String key = turn + "/" + i;
                talks.add(new Talk(key, asker.send(call, RpcFixtures.stored(key))));
            }
            network.advance(random.nextInt(3));
        }
        network.advance(2 * RpcTestEndpoint.TIMEOUT_MILLIS);
        seats.forEach(seat -> assertEquals(0, seat.endpoint().pendingCount()));
        assertEquals(0, network.time.waiting());
        assertTrue(network.batches.size() < 2 * talks.size(), "parcels: " + network.batches.size());
        return seats;
    }

    private static Future<RpcResponse> slowly(RpcTestNetwork network, Random random, RpcRequest request) {
        Promise<RpcResponse> answer = Promise.promise();
        network.time.schedule(random.nextInt(5), () -> answer.complete(RpcFixtures.responseTo(request)));
        return answer.future();
    }

    private void assertAnswered(Talk talk) {
        assertEquals(RpcFixtures.found(talk.key()), talk.answer().result());
    }
}
