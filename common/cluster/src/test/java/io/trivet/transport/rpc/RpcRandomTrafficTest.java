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

/** Tests endpoints that send each other random requests. */
class RpcRandomTrafficTest {
    private static final int TURNS = 200;

    private final List<Call> calls = new ArrayList<>();

    private record Call(String key, Future<RpcResponse> response) {}

    @Test
    void allRequestsSucceedOnAReliableNetwork() {
        runTraffic(new RpcTestNetwork(1), 2, new Random(1));

        calls.forEach(this::assertAnswered);
    }

    @ParameterizedTest
    @ValueSource(longs = {2, 3, 4})
    void allRequestsSucceedDespiteReordering(long seed) {
        runTraffic(new RpcTestNetwork(seed).withFaults(0, 100), 3, new Random(seed));

        calls.forEach(this::assertAnswered);
    }

    @ParameterizedTest
    @ValueSource(longs = {5, 6, 7})
    void lostRequestsFailAndAllOthersSucceed(long seed) {
        List<RpcTestEndpoint> endpoints =
                runTraffic(new RpcTestNetwork(seed).withFaults(0.2, 100), 3, new Random(seed));

        long unanswered = endpoints.stream()
                .mapToLong(endpoint -> endpoint.count(Count.REQUESTS_UNANSWERED))
                .sum();
        calls.stream().filter(call -> call.response().failed()).forEach(call -> {
            assertInstanceOf(RpcException.NoResponse.class, call.response().cause());
        });
        calls.stream().filter(call -> call.response().succeeded()).forEach(this::assertAnswered);
        assertEquals(
                unanswered,
                calls.stream().filter(call -> call.response().failed()).count());
        assertTrue(unanswered > 0 && unanswered < calls.size() / 2, "unanswered: " + unanswered);
    }

    /** The requests of several turns overlap, so batches carry both requests and responses. */
    private List<RpcTestEndpoint> runTraffic(RpcTestNetwork network, int nodeCount, Random random) {
        List<RpcTestEndpoint> endpoints = IntStream.range(0, nodeCount)
                .mapToObj(i -> network.addNode("w" + i))
                .map(node -> node.openEndpoint("lane0", (from, request) -> respondLater(network, random, request)))
                .toList();
        for (int turn = 0; turn < TURNS; turn++) {
            RpcTestEndpoint caller = endpoints.get(random.nextInt(nodeCount));
            int requestCount = random.nextInt(20);
            for (int i = 0; i < requestCount; i++) {
                RpcTestEndpoint receiver = endpoints.get(random.nextInt(nodeCount));
                String key = turn + "/" + i;
                calls.add(new Call(key, caller.send(receiver, RpcFixtures.stored(key))));
            }
            network.advance(random.nextInt(3));
        }
        network.advance(2 * RpcTestEndpoint.TIMEOUT_MILLIS);
        endpoints.forEach(endpoint -> assertEquals(0, endpoint.endpoint().pendingCount()));
        assertEquals(0, network.time.waiting());
        assertTrue(network.batches.size() < 2 * calls.size(), "batches: " + network.batches.size());
        return endpoints;
    }

    private static Future<RpcResponse> respondLater(RpcTestNetwork network, Random random, RpcRequest<?> request) {
        Promise<RpcResponse> response = Promise.promise();
        network.time.schedule(random.nextInt(5), () -> response.complete(RpcFixtures.responseTo(request)));
        return response.future();
    }

    private void assertAnswered(Call call) {
        assertEquals(RpcFixtures.found(call.key()), call.response().result());
    }
}
