package io.trivet.simulation.world;

/** Holds the fence number that one store took for its lane. */
final class SimFence {
    private final int lane;
    private final boolean enforced;
    private boolean raised;
    private long own;

    SimFence(int lane, boolean enforced) {
        this.lane = lane;
        this.enforced = enforced;
    }

    int lane() {
        return lane;
    }

    /** Runs in its own transaction, before anything is read. */
    void raise(SimDatabase database) {
        if (database.refusesConnections()) {
            throw SimStoreException.REFUSED;
        }
        raised = true;
        own = enforced ? database.raiseFence(lane) : database.fence(lane);
    }

    /** Runs in every transaction. The check always passes until the fence has been raised. */
    void check(SimDatabase database) {
        if (enforced && raised && own != database.fence(lane)) {
            throw SimStoreException.FENCED;
        }
    }
}
