package io.trivet.scheduler;

import io.trivet.core.Scheduler;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;

/**
 * One event loop of a node: its timers, its clock and its random numbers. The simulation replaces it. Other threads may
 * call only {@link #execute} and read the time.
 */
public interface NodeLoop extends Scheduler, Executor {
    /** All loops of a node share this clock. */
    NodeClock clock();

    RandomGenerator random();
}
