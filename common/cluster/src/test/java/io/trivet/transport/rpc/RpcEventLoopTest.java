package io.trivet.transport.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.trivet.core.Scheduler;
import io.trivet.memory.MemoryBudget;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.junit5.VertxExtension;
import io.vertx.junit5.VertxTestContext;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests on real event loops that each endpoint runs callbacks only on its own loop. */
@ExtendWith(VertxExtension.class)
class RpcEventLoopTest {
    private static final int LOOPS = 3;
    private static final int REQUESTS = 1_000;

    private final RpcEndpointRegistry registry = new RpcEndpointRegistry(
            EventBusAddresses.sessionPrefix("w1", "s1"),
            new DisconnectedTransport(),
            RpcLimits.DEFAULT,
            MemoryBudget.ofHeap());

    @Test
    void handlersAndCallbacksRunOnTheEndpointsEventLoop(Vertx vertx, VertxTestContext test) {
        List<Loop> loops = IntStream.range(0, LOOPS).mapToObj(Loop::new).toList();
        Future.all(loops.stream().map(vertx::deployVerticle).toList())
                .compose(
                        deployed -> Future.all(loops.stream().map(Loop::sendAll).toList()))
                .onComplete(test.succeedingThenComplete());
    }

    /** An endpoint whose callbacks assert that they run on its event loop. */
    private final class Loop extends VerticleBase {
        private final int number;
        private RpcEndpoint endpoint;

        Loop(int number) {
            this.number = number;
        }

        @Override
        public Future<?> start() {
            endpoint = registry.open(
                    EventBusAddresses.laneEndpoint(number),
                    new LoopScheduler(vertx, context),
                    task -> context.runOnContext(turn -> task.run()),
                    () -> MessageBatch.SenderState.NONE,
                    this::answer);
            return Future.succeededFuture();
        }

        private Future<RpcResponse> answer(MessageBatch.Sender from, RpcRequest<?> request) {
            assertSame(context, Vertx.currentContext());
            return RpcFixtures.respondAtOnce(from, request);
        }

        Future<Void> sendAll() {
            Promise<Void> done = Promise.promise();
            context.runOnContext(turn -> {
                List<Future<Void>> responses = IntStream.range(0, REQUESTS)
                        .mapToObj(i ->
                                send(EventBusAddresses.local(EventBusAddresses.laneEndpoint(i % LOOPS)), "key" + i))
                        .toList();
                Future.all(responses).<Void>mapEmpty().onComplete(done);
            });
            return done.future();
        }

        private Future<Void> send(String address, String key) {
            return endpoint.send(address, RpcFixtures.stored(key), 20_000).map(found -> {
                assertSame(context, Vertx.currentContext());
                assertEquals(RpcFixtures.found(key), found);
                return null;
            });
        }
    }

    private record LoopScheduler(Vertx vertx, Context context) implements Scheduler {
        @Override
        public long nowMillis() {
            return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        }

        @Override
        public long wallClockMillis() {
            return System.currentTimeMillis();
        }

        @Override
        public Cancellable schedule(long millis, Runnable task) {
            long timer = vertx.setTimer(Math.max(1, millis), fired -> task.run());
            return () -> vertx.cancelTimer(timer);
        }

        @Override
        public void runAtEndOfTurn(Runnable task) {
            context.runOnContext(turn -> task.run());
        }
    }

    private static final class DisconnectedTransport implements ClusterTransport {
        @Override
        public boolean send(String address, Buffer batch) {
            return false;
        }

        @Override
        public void publish(String topic, Buffer body) {}
    }
}
