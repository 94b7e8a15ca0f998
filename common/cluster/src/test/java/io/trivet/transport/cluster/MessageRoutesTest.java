package io.trivet.transport.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.fixture.LimitAssertions;
import io.trivet.memory.MemoryBudget;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.junit5.VertxExtension;
import io.vertx.junit5.VertxTestContext;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
final class MessageRoutesTest {
    private static final Buffer LARGE = Buffer.buffer(new byte[1 << 20]);

    @Test
    void deliversInOrderOnTheHandlersContext(Vertx vertx, VertxTestContext test) {
        StringBuilder arrived = new StringBuilder();
        MessageRoutes.Inbox inbox = new MessageRoutes.Inbox(
                task -> vertx.runOnContext(turn -> task.run()),
                body -> {
                    arrived.append(body);
                    if (body.toString().equals("3")) {
                        test.verify(() -> assertEquals("123", arrived.toString()));
                        test.verify(() -> assertTrue(Vertx.currentContext().isEventLoopContext()));
                        test.completeNow();
                    }
                },
                new MemoryBudget(LimitRegistry.unread(), 3));
        for (int i = 1; i <= 3; i++) {
            assertTrue(inbox.offer(Buffer.buffer("" + i)));
        }
    }

    @Test
    void limitsTheBytesQueuedForABlockedEventLoop(Vertx vertx, VertxTestContext test) {
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch release = new CountDownLatch(1);
        CountDownLatch handled = new CountDownLatch(5);
        MemoryBudget memory = new MemoryBudget(LimitRegistry.unread(), 64L << 20);
        MessageRoutes.Inbox inbox = new MessageRoutes.Inbox(
                task -> vertx.runOnContext(turn -> task.run()),
                body -> {
                    begun.countDown();
                    test.verify(release::await);
                    handled.countDown();
                },
                memory.part(LimitName.RPC_INBOX, 4L << 20));
        assertTrue(inbox.offer(LARGE));
        test.verify(begun::await);
        // The first message has left the queue, and its handler blocks the event loop.
        int taken = 0;
        while (inbox.offer(LARGE)) {
            taken++;
        }
        assertEquals(4, taken);
        release.countDown();
        test.verify(handled::await);
        LimitAssertions.assertReachedAndLeft(memory.limits(), LimitName.RPC_INBOX);
        test.completeNow();
    }
}
