package io.trivet.core.planning;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Simulates failing workers and a controller that plans and sometimes freezes, in virtual milliseconds. {@link
 * ClusterYearReplicas} tracks the data that the workers really hold.
 */
final class ClusterYear {

    static final long SECOND = 1_000;
    static final long MINUTE = 60 * SECOND;
    static final long HOUR = 60 * MINUTE;
    static final long DAY = 24 * HOUR;

    private static final long SUSPECTED = 2 * SECOND;
    private static final long DOWN = 6 * SECOND;
    private static final long GRACE = 15 * MINUTE;
    private static final long TICK = SECOND / 2;

    /** Events with the same time run in the order in which they were scheduled. */
    private record Event(long at, int order, Runnable action) {}

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparing(Event::order));
    private final TreeSet<Long> scheduledPlans = new TreeSet<>();
    private final Map<Integer, Long> diedAt = new TreeMap<>();
    private final Map<Integer, Long> cameBackAt = new TreeMap<>();
    private final Planner.Settings settings;
    private final Planner planner;
    private final ClusterYearReplicas replicas;
    private final int zones;
    final ClusterYearStatistics counts = new ClusterYearStatistics();
    private ClusterMap map;
    private int eventCount;
    private long now;
    private long awakeSince;
    private long frozenUntil;

    ClusterYear(Random random, ClusterMap map, int zones, Planner.Settings settings) {
        this.map = map;
        this.zones = zones;
        this.settings = settings;
        this.planner = new Planner(settings);
        this.replicas = new ClusterYearReplicas(this, random, counts);
    }

    ClusterMap map() {
        return map;
    }

    ClusterYearReplicas replicas() {
        return replicas;
    }

    long now() {
        return now;
    }

    void at(long time, Runnable action) {
        events.add(new Event(time, eventCount++, action));
    }

    void in(long delay, Runnable action) {
        at(now + delay, action);
    }

    void runUntil(long end) {
        while (!events.isEmpty() && events.peek().at() <= end) {
            Event next = events.remove();
            now = next.at();
            next.action().run();
        }
        now = end;
    }

    boolean isAlive(int worker) {
        return !diedAt.containsKey(worker);
    }

    /** Returns {@code Long.MAX_VALUE} for a live worker. */
    long diedAt(int worker) {
        return diedAt.getOrDefault(worker, Long.MAX_VALUE);
    }

    /** Returns 0 if the worker has never failed. */
    long lastRestartAt(int worker) {
        return cameBackAt.getOrDefault(worker, 0L);
    }

    List<WorkerInfo> workers(Predicate<WorkerInfo> accepted) {
        return map.workers().stream()
                .filter(worker -> isAlive(worker.number()) && accepted.test(worker))
                .toList();
    }

    void die(int worker) {
        diedAt.put(worker, now);
        replicas.died(worker);
        List.of(SUSPECTED, DOWN, GRACE).forEach(this::planIn);
    }

    void comeBack(int worker) {
        long absent = now - diedAt.remove(worker);
        cameBackAt.put(worker, now);
        replicas.cameBack(worker, absent);
        planIn(0);
    }

    void join() {
        map = map.withWorker(PlannerFixtures.worker(map.nextWorkerNumber(), "z" + map.nextWorkerNumber() % zones));
        planIn(0);
    }

    /** Returns false if the command was refused. */
    boolean execute(AdminCommand command) {
        try {
            map = AdminCommandPlanner.apply(command, map, health());
            planIn(0);
            return true;
        } catch (AdminCommand.RefusedException refused) {
            return false;
        }
    }

    void freezeController(long duration) {
        frozenUntil = Math.max(frozenUntil, now + duration);
        awakeSince = frozenUntil;
        at(frozenUntil, () -> List.of(0L, DOWN, GRACE).forEach(this::planIn));
    }

    /** Schedules a planner run on the controller's half-second tick. Ticks without any change are skipped. */
    void planIn(long delay) {
        long time = (now + delay) / TICK * TICK + TICK;
        if (scheduledPlans.add(time)) {
            at(time, this::plan);
        }
    }

    private void plan() {
        scheduledPlans.remove(now);
        if (now < frozenUntil) {
            return; // The controller plans again when it resumes.
        }
        ClusterHealth health = health();
        Optional<ClusterMap> next = planner.nextMap(map, health);
        counts.plans++;
        next.ifPresent(newer -> {
            new MapTransitionChecker(map, newer, health, settings).check();
            ClusterMap older = map;
            map = newer;
            replicas.onNewMap(older, newer);
            planIn(0);
        });
    }

    ClusterHealth health() {
        WorkerSet up = workersWhere(silence -> silence < SUSPECTED);
        WorkerSet down = workersWhere(silence -> silence >= DOWN);
        WorkerSet lost = workersWhere(silence -> silence >= GRACE);
        return new ClusterHealth(up, down, lost, replicas.synced());
    }

    private WorkerSet workersWhere(Predicate<Long> silence) {
        return WorkerSet.of(map.workers().stream()
                .mapToInt(WorkerInfo::number)
                .filter(worker -> silence.test(silence(worker)))
                .toArray());
    }

    /** A frozen controller receives no heartbeats, so it measures silence from the moment it resumes. */
    private long silence(int worker) {
        if (isAlive(worker)) {
            return 0;
        }
        boolean diedUnseen = diedAt(worker) < awakeSince;
        return diedUnseen ? Math.max(SUSPECTED, now - awakeSince) : now - diedAt(worker);
    }

    RebalanceProgress progress() {
        return PlannerFixtures.progress(planner, map, health());
    }

    long replicaCount(int worker) {
        return IntStream.range(0, map.partitions().size())
                .filter(partition -> map.config(partition).isReplica(worker))
                .count();
    }
}
