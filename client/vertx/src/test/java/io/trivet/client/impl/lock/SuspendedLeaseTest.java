package io.trivet.client.impl.lock;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.client.TrivetClientOptions;
import io.trivet.client.impl.call.CallDispatcher;
import io.trivet.client.impl.call.ResponseTimes;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The conformance suite has this case for the other languages. It cannot set the wall clock of a JVM. */
@ExtendWith(VertxExtension.class)
final class SuspendedLeaseTest {
    @Test
    void aLeaseIsLostAfterTheMachineWasSuspended(Vertx vertx) throws TimeoutException {
        CallDispatcher dispatcher =
                new CallDispatcher(vertx, new TrivetClientOptions().addAddress("http://127.0.0.1:1"));
        LockSpec spec = new LockSpec("locks/", "a", 1, Duration.ofHours(1), "");
        RenewedLease lease = new RenewedLease(dispatcher, spec, UUID.randomUUID(), new LockRequests.Grant(1, 0, 0));
        AtomicLong wallClock = new AtomicLong();
        assertTrue(lease.start(ResponseTimes.now(), new LeaseClock(wallClock::get)));

        wallClock.set(spec.lease().toMillis());
        assertFalse(lease.isHeld());
        wallClock.set(0);
        assertFalse(lease.isHeld());
        Future.<String>future(loss -> lease.onLost(loss::complete)).await(30, TimeUnit.SECONDS);
    }
}
