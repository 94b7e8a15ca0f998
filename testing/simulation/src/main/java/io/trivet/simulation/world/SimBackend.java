package io.trivet.simulation.world;

import io.trivet.fixture.SimScheduler;
import io.trivet.fixture.VirtualTime;
import java.util.ArrayDeque;
import java.util.Optional;

/**
 * Models the server side of a database connection. It executes statements atomically and in order, and continues even
 * if the client is paused or dead.
 */
final class SimBackend {
    private final SimDatabase database;
    private final SimScheduler client;
    private final SimLatency latency;
    private final SimFence fence;
    private final boolean sequenced;
    private final int generation;
    private final ArrayDeque<SimStatement> queue = new ArrayDeque<>();
    private final Runnable step = this::step;
    private Optional<SimStoreException> failure = Optional.empty();
    private VirtualTime.Event next = new VirtualTime.Event(step);
    private boolean failsNext;
    private boolean severed;
    private long answeredAt;

    SimBackend(SimDatabase database, SimScheduler client, SimLatency latency, SimFence fence, boolean sequenced) {
        this.database = database;
        this.client = client;
        this.latency = latency;
        this.fence = fence;
        this.sequenced = sequenced;
        this.generation = database.generation();
    }

    void receive(SimStatement statement) {
        if (!severed) {
            queue.add(statement);
            if (queue.size() == 1) {
                schedule(latency.next());
            }
        }
    }

    void failNext() {
        failsNext = true;
    }

    /** Breaks the connection. A random prefix of the queued statements still runs later, but sends no responses. */
    void sever() {
        if (severed) {
            return;
        }
        severed = true;
        next.cancel();
        int survivors = latency.upTo(queue.size());
        while (queue.size() > survivors) {
            queue.pollLast();
        }
        if (survivors > 0) {
            schedule(latency.stall());
        }
    }

    boolean isSevered() {
        return severed;
    }

    private void schedule(long delay) {
        next = database.time().schedule(delay, step);
    }

    private void step() {
        long stalled = database.stalledUntil() - database.time().now();
        if (stalled > 0) {
            schedule(stalled);
            return;
        }
        SimStatement statement = queue.poll();
        execute(statement);
        answer(statement);
        if (!queue.isEmpty()) {
            schedule(latency.next());
        }
    }

    private void execute(SimStatement statement) {
        if (generation != database.generation()) {
            failure = Optional.of(SimStoreException.CONNECTION_LOST);
        }
        if (failure.isPresent()) {
            statement.fail(failure.get());
        } else if (failsNext) {
            failsNext = false;
            statement.fail(SimStoreException.DATABASE_ERROR);
        } else {
            statement.execute(database, fence);
        }
        if (sequenced) {
            failure = statement.failure();
        }
    }

    private void answer(SimStatement statement) {
        if (!severed) {
            long now = database.time().now();
            answeredAt = Math.max(answeredAt, now + latency.next());
            client.schedule(answeredAt - now, statement);
        }
    }
}
