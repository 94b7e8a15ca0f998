package io.trivet.system.chaos;

import io.trivet.system.chaos.ChaosFault.Kind;
import io.trivet.system.cluster.ClusterUnderTest;
import io.trivet.system.cluster.LoopbackCut;
import io.trivet.system.cluster.NodeUnderTest;
import io.trivet.system.support.TimedWait;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;

/** Generates random faults of the kinds that the cluster under test supports. */
public final class ChaosFaultGenerator {
    public static final int MAX_JUMP_SECONDS = 20;

    private static final int MAX_LONG_PAUSE_MILLIS = 30_000;
    private static final int MAX_PAUSE_MILLIS = 8_000;
    private static final int MAX_DOWN_MILLIS = 4_000;
    private static final int MIN_MILLIS = 200;
    private static final int MAX_STALLS = 40;
    private static final int MAX_STALL_MILLIS = 300;

    private static final List<Kind> CONTROLLER =
            List.of(Kind.CONTROLLER_PAUSED, Kind.CONTROLLER_KILLED, Kind.CONTROLLER_SLOW);
    private static final List<Kind> MACHINE = List.of(
            Kind.WORKER_PAUSED,
            Kind.WORKER_PAUSED,
            Kind.WORKER_KILLED,
            Kind.WORKER_SLOW,
            Kind.DATABASE_PAUSED,
            Kind.DATABASE_KILLED,
            Kind.DATABASE_SLOW,
            Kind.MACHINE_PAUSED,
            Kind.MACHINE_KILLED);

    private final ClusterUnderTest cluster;
    private final Optional<NetworkFaults> networkFaults;
    private final DrainFaults drain;
    private final Optional<MembershipFaults> membership;
    private final SplittableRandom random;

    ChaosFaultGenerator(
            ClusterUnderTest cluster,
            DrainFaults drain,
            Optional<MembershipFaults> membership,
            SplittableRandom random) {
        this.cluster = cluster;
        this.networkFaults = cluster.network().map(network -> new NetworkFaults(network, cluster));
        this.drain = drain;
        this.membership = membership;
        this.random = random;
    }

    /** Returns a fault of a single node, database or network link. */
    public ChaosFault next() {
        int draw = random.nextInt(100);
        if (draw < 20 && !cluster.controllers().isEmpty()) {
            return controller(pick(CONTROLLER));
        }
        if (draw < 45 && networkFaults.isPresent()) {
            return networkFaults.get().next(random, pauseTime());
        }
        if (draw >= 45 && draw < 52 && cluster.clocks().isPresent()) {
            return clock(cluster.clocks().get());
        }
        if (draw >= 52 && draw < 59 && cluster.disks().isPresent()) {
            return disk(cluster.disks().get());
        }
        return machine(pick(MACHINE));
    }

    /** Returns a fault for a cluster of {@code LocalTestCluster.forSoak}. A removal takes the newest worker. */
    public ChaosFault next(Kind kind) {
        List<String> workers = cluster.workersWithData();
        return switch (kind) {
            case INBOUND_BLOCKED, NODE_LOSES_PACKETS -> loopback(kind);
            case CLOCK_JUMPED -> clock(cluster.clocks().orElseThrow());
            case DISK_FULL -> disk(cluster.disks().orElseThrow());
            case DATABASES_KILLED -> databases();
            case WORKER_ADDED -> membership.orElseThrow().added();
            case WORKER_REMOVED -> membership.orElseThrow().removed(workers.get(workers.size() - 1));
            case WORKER_REPLACED -> membership.orElseThrow().replaced(pick(workers));
            default -> machine(kind);
        };
    }

    private ChaosFault loopback(Kind kind) {
        NodeUnderTest node = pick(cluster.nodes());
        Duration time = time(MAX_LONG_PAUSE_MILLIS);
        Runnable wait = () -> TimedWait.sleep(time);
        boolean cut = kind == Kind.INBOUND_BLOCKED;
        return new ChaosFault(
                kind,
                node.name(),
                "%s %s, %d s".formatted(node.name(), cut ? "cannot receive" : "loses packets", time.toSeconds()),
                cut
                        ? () -> LoopbackCut.during(node, wait)
                        : () -> LoopbackCut.losePackets(node, NetworkFaults.LOSS_PROBABILITY, wait));
    }

    /** Returns an outage of the whole cluster or a membership change. */
    ChaosFault nextClusterWide() {
        return switch (random.nextInt(5)) {
            case 0 -> everything();
            case 1 -> databases();
            // Three workers have no place for the replicas of a drained worker.
            case 2 -> cluster.workersWithData().size() > 3 ? drain.next(random) : everything();
            default -> membership.map(change -> change.next(random)).orElseGet(this::databases);
        };
    }

    private ChaosFault controller(Kind kind) {
        String controller =
                pick(cluster.controllers().stream().map(NodeUnderTest::name).toList());
        return of(kind, controller, List.of(controller));
    }

    private ChaosFault machine(Kind kind) {
        String worker = pick(cluster.workersWithData());
        String database = ClusterUnderTest.databaseOf(worker);
        return switch (kind) {
            case WORKER_PAUSED, WORKER_KILLED, WORKER_SLOW -> of(kind, worker, List.of(worker));
            case DATABASE_PAUSED, DATABASE_KILLED, DATABASE_SLOW -> of(kind, worker, List.of(database));
            default -> of(kind, worker, List.of(worker, database));
        };
    }

    private ChaosFault of(Kind kind, String target, List<String> names) {
        String name = String.join(" and ", names);
        return switch (kind) {
            case WORKER_PAUSED, DATABASE_PAUSED, MACHINE_PAUSED, CONTROLLER_PAUSED ->
                ChaosFault.lasting(
                        kind,
                        target,
                        name + " paused",
                        pauseTime(),
                        () -> cluster.pause(names),
                        () -> cluster.unpause(names));
            case WORKER_SLOW, DATABASE_SLOW, CONTROLLER_SLOW -> slow(kind, target, names);
            default ->
                ChaosFault.lasting(
                        kind,
                        target,
                        name + " killed",
                        time(MAX_DOWN_MILLIS),
                        () -> cluster.kill(names),
                        () -> cluster.start(names));
        };
    }

    /** Imitates a slow network or a failing disk with many short pauses. */
    private ChaosFault slow(Kind kind, String target, List<String> names) {
        SplittableRandom stallRandom = random.split();
        int times = 1 + random.nextInt(MAX_STALLS);
        return new ChaosFault(kind, target, "%s slow, stalled %d times".formatted(names.get(0), times), () -> {
            for (int i = 0; i < times; i++) {
                cluster.pause(names);
                TimedWait.sleep(Duration.ofMillis(stallRandom.nextInt(MAX_STALL_MILLIS)));
                cluster.unpause(names);
                TimedWait.sleep(Duration.ofMillis(stallRandom.nextInt(MAX_STALL_MILLIS)));
            }
        });
    }

    /** Moves a clock forward or backward, and later corrects it. */
    private ChaosFault clock(BiConsumer<String, Integer> clocks) {
        String node = pick(cluster.nodes().stream().map(NodeUnderTest::name).toList());
        int seconds = (1 + random.nextInt(MAX_JUMP_SECONDS)) * (random.nextInt(2) == 0 ? 1 : -1);
        return ChaosFault.lasting(
                Kind.CLOCK_JUMPED,
                node,
                "the clock of %s jumps by %+d s".formatted(node, seconds),
                pauseTime(),
                () -> clocks.accept(node, seconds),
                () -> clocks.accept(node, 0));
    }

    private ChaosFault disk(BiConsumer<String, Boolean> disks) {
        String worker = pick(cluster.workersWithData());
        String database = ClusterUnderTest.databaseOf(worker);
        return ChaosFault.lasting(
                Kind.DISK_FULL,
                worker,
                "the disk of " + database + " full",
                time(MAX_PAUSE_MILLIS),
                () -> disks.accept(database, true),
                () -> disks.accept(database, false));
    }

    private <T> T pick(List<T> things) {
        return things.get(random.nextInt(things.size()));
    }

    private ChaosFault everything() {
        return ChaosFault.lasting(
                Kind.EVERYTHING_KILLED,
                ChaosFault.ALL,
                "everything killed at once",
                time(MAX_DOWN_MILLIS),
                cluster::killEverything,
                cluster::start);
    }

    /** Imitates a power failure of shared storage. */
    private ChaosFault databases() {
        List<String> workers = cluster.workersWithData();
        List<String> all = workers.stream().map(ClusterUnderTest::databaseOf).toList();
        return ChaosFault.lasting(
                Kind.DATABASES_KILLED,
                ChaosFault.ALL,
                "all databases killed at once",
                time(MAX_DOWN_MILLIS),
                () -> cluster.kill(all),
                () -> cluster.start(all));
    }

    private Duration time(int max) {
        return Duration.ofMillis(random.nextInt(MIN_MILLIS, max));
    }

    /** Some pauses are long enough for the cluster to drop the paused node. */
    private Duration pauseTime() {
        return time(random.nextInt(8) == 0 ? MAX_LONG_PAUSE_MILLIS : MAX_PAUSE_MILLIS);
    }
}
