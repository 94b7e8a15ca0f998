package io.trivet.simulation.run;

import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.routing.GatewaySettings;
import java.util.List;

/**
 * The cluster size, workload and fault mix of a run, all drawn from its seed. Most runs focus on one kind of fault,
 * because an even mix misses rare bugs.
 */
public record RunProfile(
        Kind kind, Shape shape, Network network, Faults faults, Load load, ConsensusSettings settings) {
    public enum Kind {
        /** A mix of all faults. */
        GENERAL,
        /** A replica is down for a long time, is removed and returns. Tombstones are purged meanwhile. */
        REJOIN,
        /** Leaders change constantly. */
        FAILOVERS,
        /** Replicas change constantly. */
        REPLICA_CHANGES,
        /** Databases fail, stall and restart. */
        DATABASE_FAULTS,
        /** Paused processes are replaced, and databases are restored from backups. */
        STALE_WORKERS,
        /** Faults start before the bootstrap, and two controllers compete for the cluster map. */
        CONTROLLER_FAULTS,
        /** Nothing is broken, but messages and commits take {@link #SLOWDOWN} times as long. */
        SLOW,
        /** The nodes have the real time limits, and faults last for seconds. */
        HEALING,
        /** Lists ask many partitions, leaders that are cut off from their replicas, and the voters of old maps. */
        LISTS
    }

    private static final int SLOWDOWN = 20;

    /** The most that the HTTP API allows. */
    private static final int LONGEST_TIMEOUT_MILLIS = 30_000;

    private static final int DEFAULT_TIMEOUT_MILLIS = 5_000;

    public record Shape(
            int workers, int replicas, int partitions, int keys, int lanes, int gateways, int controllers) {}

    /** The probabilities that a message is lost, late or duplicated, and its normal latency. */
    public record Network(double loss, double late, double duplication, int maxLatencyMillis) {}

    /** The intervals are averages. A change interval of 0 disables replica changes. */
    public record Faults(
            int faultIntervalMillis, int changeIntervalMillis, double stallChance, boolean forcedElections) {}

    public record Load(int operations, int clients, int thinkMillis, boolean expiry, int clientIdQuarters) {}

    public static RunProfile of(SeededRandom random, int operations) {
        Kind kind = Kind.values()[random.below(Kind.SLOW.ordinal())];
        Shape shape = new Shape(
                random.between(4, 6),
                3,
                random.between(1, 2),
                random.between(2, 5),
                random.between(1, 2),
                random.between(2, 3),
                kind == Kind.CONTROLLER_FAULTS || random.oneIn(3) ? 2 : 1);
        Network network = new Network(
                random.below(3) * 0.04, random.below(4) * 0.02, random.below(3) * 0.04, random.between(1, 6));
        boolean slow = kind == Kind.REJOIN;
        Load load = new Load(
                operations,
                random.between(3, 6),
                slow ? random.between(60, 120) : random.between(2, 30),
                random.oneIn(4),
                random.below(4));
        return new RunProfile(kind, shape, network, faults(kind, random), load, settings(kind, random));
    }

    /** Most messages arrive, because a list needs the answers of all lanes. */
    public static RunProfile ofLists(SeededRandom random, int operations) {
        RunProfile drawn = of(random, operations);
        Shape shape = new Shape(
                random.between(4, 6), 3, random.between(3, 10), random.between(5, 15), random.between(1, 2), 2, 1);
        Network network = new Network(random.below(2) * 0.01, random.below(3) * 0.01, 0.02, random.between(1, 3));
        Faults faults = new Faults(random.between(100, 400), random.below(3) * 400, 0, random.oneIn(4));
        Load load = new Load(operations, 4, random.between(10, 40), drawn.load.expiry, drawn.load.clientIdQuarters);
        return new RunProfile(Kind.LISTS, shape, network, faults, load, settings(Kind.LISTS, random));
    }

    /**
     * Linked sites always purge early. Most have a single worker, because three whole clusters would make runs slow.
     * Such a site has no replica changes, and cannot notice a restored database.
     */
    public static RunProfile ofSite(SeededRandom random, boolean replicated) {
        RunProfile drawn = of(random, 0);
        Kind kind = replicated ? drawn.kind : Kind.FAILOVERS;
        Shape shape = new Shape(replicated ? 4 : 1, replicated ? 3 : 1, random.between(1, 3), 0, 1, 2, 1);
        Network network = replicated && random.oneIn(2) ? drawn.network : new Network(0, random.below(2) * 0.01, 0, 2);
        Faults faults = replicated ? drawn.faults : new Faults(random.between(400, 4_000), 0, 0, false);
        return new RunProfile(kind, shape, network, faults, drawn.load, settings(Kind.REJOIN, random));
    }

    /** Some partitions have no keys, so no request elects their leaders. Without controllers, the workers run them. */
    public static RunProfile ofHealing(SeededRandom random, int operations) {
        Shape shape = new Shape(
                random.between(3, 5),
                3,
                random.between(3, 6),
                random.between(3, 8),
                random.between(1, 2),
                0,
                random.pick(List.of(0, 0, 1, 2)));
        Load load =
                new Load(operations, random.between(3, 5), random.between(100, 400), random.oneIn(4), random.below(4));
        Faults faults = new Faults(random.between(700, 3_000), 0, 0, false);
        return new RunProfile(
                Kind.HEALING,
                shape,
                new Network(0, 0, 0, random.between(1, 3)),
                faults,
                load,
                ConsensusSettings.DEFAULT);
    }

    private static Faults faults(Kind kind, SeededRandom random) {
        int faultIntervalMillis = random.between(60, 400);
        int changeIntervalMillis = switch (kind) {
            case REPLICA_CHANGES -> random.between(60, 200);
            case REJOIN, CONTROLLER_FAULTS -> random.between(150, 500);
            case GENERAL, STALE_WORKERS -> random.between(200, 900);
            default -> random.oneIn(2) ? 0 : random.between(400, 900);
        };
        double stallChance = kind == Kind.DATABASE_FAULTS ? 0.003 : random.oneIn(3) ? 0.0005 : 0;
        return new Faults(
                faultIntervalMillis, changeIntervalMillis, stallChance, kind == Kind.FAILOVERS || random.oneIn(3));
    }

    private static ConsensusSettings settings(Kind kind, SeededRandom random) {
        long grace = kind == Kind.REJOIN || random.oneIn(2) ? random.between(0, 60) : 100_000;
        ConsensusSettings.Retention retention = new ConsensusSettings.Retention(60_000, 3_600_000, grace);
        int maintenanceMillis = kind == Kind.REJOIN ? random.between(20, 60) : random.between(20, 200);
        // Frequent scrubs would hide a row that was settled too early.
        ConsensusSettings.Cooldown scrubs = new ConsensusSettings.Cooldown(random.oneIn(4) ? 0 : 1_000, 1_500);
        ConsensusSettings.Maintenance maintenance =
                new ConsensusSettings.Maintenance(maintenanceMillis, 0, scrubs, new ConsensusSettings.Cooldown(0, 0));
        ConsensusSettings.Times times =
                new ConsensusSettings.Times(random.between(15, 40), 200, 6, 300, 2_500, 50, maintenance, retention);
        int ids = random.oneIn(3) ? random.between(1, 3) : random.between(4, 16);
        int cachedKeys = random.between(1, 6);
        // A cached folder has at most as many keys as a page.
        int page = random.between(2, kind == Kind.LISTS ? 20 : 6);
        // Some runs have room for a few packed rows. The others drop evicted rows at once.
        long packed = page % 2 == 0 ? 1_200 : 0;
        return new ConsensusSettings(
                times,
                new ConsensusSettings.Limits(
                        ids,
                        new ConsensusSettings.Cache(cachedKeys, Long.MAX_VALUE, Integer.MAX_VALUE, packed),
                        1_000,
                        random.between(1, 4),
                        page));
    }

    /** Runs that purge tombstones need their sweeps, and a sweep would hide a late expiry. */
    public boolean canCheckExpiry() {
        return load.expiry() && settings.times().retention().purgeGraceMillis() > 1_000;
    }

    /** Loses no message and changes no replica. Keys remember enough idempotency keys for every retry to succeed. */
    private RunProfile withoutFaults() {
        Network perfect = new Network(0, 0, 0, network.maxLatencyMillis());
        ConsensusSettings.Times times = new ConsensusSettings.Times(
                30,
                200,
                6,
                300,
                2_500,
                50,
                settings.times().maintenance(),
                new ConsensusSettings.Retention(60_000, 3_600_000, 100_000));
        ConsensusSettings.Limits limits = new ConsensusSettings.Limits(
                64, new ConsensusSettings.Cache(6, Long.MAX_VALUE, Integer.MAX_VALUE, 500), 1_000, 4, 6);
        return new RunProfile(
                kind, shape, perfect, new Faults(0, 0, 0, false), load, new ConsensusSettings(times, limits));
    }

    /** Uses the real time limits, because the question is whether they follow the cluster's speed. */
    public RunProfile slowed() {
        Load fewer = new Load(load.operations / 4, load.clients, load.thinkMillis, false, load.clientIdQuarters);
        RunProfile calm = withoutFaults();
        return new RunProfile(Kind.SLOW, shape, calm.network, calm.faults, fewer, ConsensusSettings.DEFAULT);
    }

    public boolean isSlow() {
        return kind == Kind.SLOW;
    }

    public boolean hasRealLimits() {
        return isSlow() || kind == Kind.HEALING;
    }

    public RunTimes times() {
        return hasRealLimits() ? RunTimes.REAL : RunTimes.SHORT;
    }

    /** In the other runs, a {@code RandomPlanner} changes the replicas. */
    public boolean hasRealControllers() {
        return hasRealLimits() || kind == Kind.CONTROLLER_FAULTS;
    }

    public int slowdown() {
        return isSlow() ? SLOWDOWN : 1;
    }

    /** Returns the timeout of a request that would otherwise have this one. */
    public int timeoutMillis(int usualMillis) {
        if (kind == Kind.HEALING) {
            return DEFAULT_TIMEOUT_MILLIS;
        }
        return isSlow() ? LONGEST_TIMEOUT_MILLIS : usualMillis;
    }

    public boolean hasFaults() {
        return faults.faultIntervalMillis() > 0;
    }

    public RunProfile withRareSweeps() {
        ConsensusSettings.Times old = settings.times();
        ConsensusSettings.Maintenance pace = old.maintenance();
        ConsensusSettings.Maintenance rare = new ConsensusSettings.Maintenance(
                pace.intervalMillis(),
                pace.settleMillis(),
                pace.scrubs(),
                new ConsensusSettings.Cooldown(600_000, 600_000));
        ConsensusSettings.Times times = new ConsensusSettings.Times(
                old.resendMillis(),
                old.maxResendMillis(),
                old.hedgeMillis(),
                old.prepareTimeoutMillis(),
                old.quorumTimeoutMillis(),
                old.quickResponseMillis(),
                rare,
                old.retention());
        return new RunProfile(kind, shape, network, faults, load, new ConsensusSettings(times, settings.limits()));
    }

    public GatewaySettings gateway() {
        if (hasRealLimits()) {
            return GatewaySettings.DEFAULTS.withDefaultTimeout(timeoutMillis(DEFAULT_TIMEOUT_MILLIS));
        }
        return new GatewaySettings(
                700,
                1_000,
                100,
                new GatewaySettings.Attempts(20, 60, 3, 60),
                new GatewaySettings.Pauses(4, 5, 50),
                new GatewaySettings.Suspicion(3, 200),
                new GatewaySettings.Ids(settings.times().retention().retryHorizonMillis(), 60_000));
    }
}
