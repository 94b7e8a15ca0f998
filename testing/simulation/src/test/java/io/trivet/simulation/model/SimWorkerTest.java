package io.trivet.simulation.model;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.simulation.run.RunOptions;
import io.trivet.simulation.run.RunProfile;
import io.trivet.simulation.run.SeededRandom;
import org.junit.jupiter.api.Test;

/** Tests the model of a worker, on a network without faults. */
final class SimWorkerTest {
    private final SeededRandom random = new SeededRandom(1);
    private final SimCluster cluster = new SimCluster(SimWorld.of(RunOptions.DEFAULT), random, threeWorkers());

    private RunProfile threeWorkers() {
        RunProfile any = RunProfile.of(random, 0);
        return new RunProfile(
                any.kind(),
                new RunProfile.Shape(3, 3, 1, 0, 1, 0, 1),
                new RunProfile.Network(0, 0, 0, 1),
                new RunProfile.Faults(0, 0, 0, false),
                any.load(),
                any.settings());
    }

    private void run(long millis) {
        cluster.time().runUntil(cluster.time().now() + millis);
    }

    /** The other workers report the later start. The database is sound, so the worker must keep its identity. */
    @Test
    void aProcessThatIsReplacedDuringItsLineageCheckOnlyExits() {
        cluster.start();
        run(2_000);
        cluster.workers().forEach(SimWorker::kill);
        SimWorker worker = cluster.worker(0);
        worker.start();
        run(500);
        SimWorkerProcess replaced = worker.process().orElseThrow();
        replaced.time().pause(cluster.time().now() + 1_000);

        cluster.workers().forEach(SimWorker::start);
        run(2_000);

        assertFalse(worker.isRetired());
        assertFalse(replaced.time().isAlive());
        assertTrue(worker.process().orElseThrow().isServing());
    }
}
