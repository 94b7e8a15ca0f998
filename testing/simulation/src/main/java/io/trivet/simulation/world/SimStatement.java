package io.trivet.simulation.world;

import java.util.List;
import java.util.Optional;

/** A batch of calls that runs as one transaction. {@link #run} delivers its response to the client. */
final class SimStatement implements Runnable {
    private final SimConnection client;
    private final List<SimCall<?>> calls;
    private Optional<SimStoreException> failure = Optional.empty();

    SimStatement(SimConnection client, List<SimCall<?>> calls) {
        this.client = client;
        this.calls = calls;
    }

    List<SimCall<?>> calls() {
        return calls;
    }

    Optional<SimStoreException> failure() {
        return failure;
    }

    /** The statement is atomic, because every possible failure occurs before the first change. */
    void execute(SimDatabase database, SimFence fence) {
        try {
            fence.check(database);
            calls.forEach(call -> call.execute(database));
            if (calls.size() > 1) {
                calls.forEach(call -> call.settle(database));
            }
        } catch (SimStoreException thrown) {
            fail(thrown);
        }
    }

    void fail(SimStoreException cause) {
        failure = Optional.of(cause);
    }

    @Override
    public void run() {
        client.onResponse(this);
    }
}
