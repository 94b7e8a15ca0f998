package io.trivet.core.planning;

import static io.trivet.core.planning.ClusterYear.DAY;
import static io.trivet.core.planning.ClusterYear.HOUR;
import static io.trivet.core.planning.ClusterYear.MINUTE;
import static io.trivet.core.planning.ClusterYear.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerInfo;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulates one year of 100 workers in 3 zones, and checks that the planner never endangers a partition. */
class ClusterYearIT {

    private static final int WORKERS = 100;
    private static final int ZONES = 3;
    private static final int PARTITIONS = 512;
    private static final long YEAR = 365 * DAY;
    private static final long QUIET = 2 * DAY;

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1})
    void noPlanEndangersAPartition(long seed) {
        Random random = new Random(seed);
        Planner.Settings settings = new Planner.Settings(3, 16);
        ClusterYear year =
                new ClusterYear(random, PlannerFixtures.placed(WORKERS, ZONES, PARTITIONS, 3), ZONES, settings);
        new FaultSchedule(year, random).schedule();

        year.runUntil(YEAR);

        System.out.println("seed " + seed + ", a year of " + WORKERS + " workers: " + year.counts);
        assertEquals(RebalanceProgress.DONE, year.progress());
        for (int partition = 0; partition < PARTITIONS; partition++) {
            PartitionConfig config = year.map().config(partition);
            assertEquals(3, config.voters().size());
            assertEquals(
                    3, year.replicas().live(partition), "complete replicas of partition " + partition + ": " + config);
        }
        assertTrue(year.counts.completed > 1_000, "too few replica changes for a meaningful test");
    }

    private record FaultSchedule(ClusterYear year, Random random) {

        void schedule() {
            atRandomTimes(600, this::transientFailure);
            atRandomTimes(25, () -> withMoreFailures(this::permanentFailure));
            atRandomTimes(12, () -> withMoreFailures(this::zoneFailure));
            atRandomTimes(12, () -> withMoreFailures(this::drain));
            atRandomTimes(12, () -> withMoreFailures(this::addition));
            atRandomTimes(100, this::pause);
        }

        private void atRandomTimes(int times, Runnable action) {
            for (int i = 0; i < times; i++) {
                year.at(between(0, YEAR - QUIET), action);
            }
        }

        /** Adds more failures within the next hour, because failures during a move are the interesting case. */
        private void withMoreFailures(Runnable first) {
            first.run();
            for (int i = 0; i < 10; i++) {
                year.in(between(SECOND, HOUR), this::transientFailure);
            }
            year.in(between(SECOND, HOUR), this::pause);
        }

        private void addition() {
            year.counts.additions++;
            year.join();
        }

        private void pause() {
            year.counts.pauses++;
            year.freezeController(between(SECOND, 10 * MINUTE));
        }

        private void transientFailure() {
            any().forEach(worker -> {
                year.counts.transientFailures++;
                fail(worker, between(5 * SECOND, random.nextInt(20) == 0 ? HOUR : 10 * MINUTE));
            });
        }

        private void zoneFailure() {
            year.counts.zoneFailures++;
            String zone = "z" + random.nextInt(ZONES);
            List<WorkerInfo> available =
                    shuffled(year.workers(worker -> worker.zone().equals(zone)));
            long duration = between(10 * SECOND, random.nextInt(3) == 0 ? HOUR : 10 * MINUTE);
            for (WorkerInfo worker : available.subList(0, 2 + random.nextInt(available.size() - 2))) {
                year.in(between(0, 5 * SECOND), () -> fail(worker, between(duration, duration + MINUTE)));
            }
        }

        private void fail(WorkerInfo worker, long duration) {
            if (year.isAlive(worker.number())) {
                year.die(worker.number());
                year.in(duration, () -> year.comeBack(worker.number()));
            }
        }

        private void permanentFailure() {
            any().forEach(worker -> {
                year.counts.permanentFailures++;
                year.die(worker.number());
                year.in(HOUR, year::join);
                year.in(DAY, () -> year.execute(new AdminCommand.Remove(worker.number())));
            });
        }

        private void drain() {
            any().forEach(worker -> {
                if (year.execute(new AdminCommand.Drain(worker.number()))) {
                    year.counts.drains++;
                    year.in(HOUR, () -> removeWhenEmpty(worker));
                }
            });
        }

        private void removeWhenEmpty(WorkerInfo worker) {
            if (year.replicaCount(worker.number()) > 0 || !year.execute(new AdminCommand.Remove(worker.number()))) {
                year.in(HOUR, () -> removeWhenEmpty(worker));
            } else if (year.isAlive(worker.number())) {
                year.die(worker.number());
            }
        }

        private List<WorkerInfo> any() {
            List<WorkerInfo> available = year.workers(worker -> worker.state() == WorkerInfo.State.ACTIVE);
            return List.of(available.get(random.nextInt(available.size())));
        }

        private List<WorkerInfo> shuffled(List<WorkerInfo> workers) {
            List<WorkerInfo> shuffled = new ArrayList<>(workers);
            Collections.shuffle(shuffled, random);
            return shuffled;
        }

        private long between(long min, long max) {
            return min + random.nextLong(max - min);
        }
    }
}
