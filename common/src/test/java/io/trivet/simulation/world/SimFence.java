package io.trivet.simulation.world;

/** The fence of a lane as one store has taken it. */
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

    /** A transaction of its own, before anything is read. */
    void raise(SimDatabase database) {
        if (database.refusesConnections()) {
            throw SimStoreException.REFUSED;
        }
        raised = true;
        own = enforced ? database.raiseFence(lane) : database.fence(lane);
    }

    /** Part of every later transaction. What is not raised yet does not check. */
    void check(SimDatabase database) {
        if (enforced && raised && own != database.fence(lane)) {
            throw SimStoreException.FENCED;
        }
    }
}
