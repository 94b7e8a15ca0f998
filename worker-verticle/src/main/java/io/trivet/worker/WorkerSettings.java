package io.trivet.worker;

import io.trivet.core.backup.BackupRequestHandler;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.link.LinkSettings;
import io.trivet.core.listing.LaneKeyListing;
import io.trivet.core.watch.WatchFeed;
import io.trivet.memory.PostgresSizes;
import io.trivet.postgres.OwnPostgres;
import io.trivet.server.ServerSettings;
import io.trivet.settings.Configuration;
import io.trivet.settings.Setting;
import io.trivet.settings.SettingGroup;
import io.trivet.settings.SettingType;
import io.trivet.worker.disk.DiskMonitor;
import io.trivet.worker.role.LaneEnvironment;
import io.trivet.worker.role.Worker;
import io.trivet.worker.store.connection.PostgresSettings;
import io.trivet.worker.store.connection.StoreSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Defines and reads the settings of a worker.
 *
 * @param server the settings that every node has
 * @param lanes the number of lanes, which users know as storage threads
 */
public record WorkerSettings(
        ServerSettings server,
        PostgresSettings postgres,
        StoreSettings store,
        int lanes,
        LaneEnvironment.Tuning tuning,
        WatchFeed.Limits watchLimits,
        DiskMonitor.Settings disk,
        WorkerMemory memory,
        boolean autoRefill) {
    private static final long RECONNECT_MILLIS = 250;

    /** The caches and the memory budget must fit into the heap together. */
    private static final int PARTITION_CACHE_HEAP_DIVISOR = 16;

    private static final int LOG_HEAP_DIVISOR = 10;

    /** The name needs no escaping in SQL, and fits into the 63 bytes of a session's {@code application_name}. */
    private static final Setting<String> POSTGRES_SCHEMA = Setting.of(
            "POSTGRES_SCHEMA",
            SettingType.TEXT.where(
                    name -> name.matches("(?!pg_)[a-z][a-z0-9_]{0,31}"),
                    "a name of up to 32 lowercase letters, digits and underscores"
                            + " that starts with a letter, but not with pg_"),
            StoreSettings.Database.DEFAULT.schema(),
            "The schema for this worker's tables. The worker creates it if it is missing. Never share it with"
                    + " another worker, copy it, or restore it from a backup.");

    private static final Setting<Boolean> POSTGRES_LOSSLESS_FAILOVER = Setting.of(
            "POSTGRES_LOSSLESS_FAILOVER",
            SettingType.BOOLEAN,
            "false",
            "Lets the worker continue after PostgreSQL has failed over. Set it only if every failover keeps all"
                    + " commits, as with a synchronous standby. Otherwise confirmed writes can be lost.");
    private static final Setting<Boolean> POSTGRES_ALLOW_DATA_LOSS = Setting.of(
            "POSTGRES_ALLOW_DATA_LOSS",
            SettingType.BOOLEAN,
            "false",
            "Accepts a server with `fsync`, `full_page_writes` or `synchronous_commit` off, or with"
                    + " `zero_damaged_pages` on. Such a server can lose confirmed writes. Use it only for tests."
                    + " With `DATA_DIR`, it turns `fsync` off.");
    private static final Setting<Optional<Path>> POSTGRES_DISK = Setting.optional(
            "POSTGRES_DISK",
            SettingType.PATH,
            "A directory on the disk that holds PostgreSQL's data, such as `/var/lib/postgresql`. If set, the worker"
                    + " measures that disk, and stops its growth before it is full. The default is `DATA_DIR`.");

    private static final Setting<Optional<Long>> POSTGRES_DISK_SIZE = Setting.optional(
            "POSTGRES_DISK_SIZE",
            SettingType.SIZE.where(size -> size >= 256 << 20, "a size of at least 256MiB"),
            "The quota for the worker's database and PostgreSQL's WAL together. Set it if the worker cannot see"
                    + " PostgreSQL's disk. Writes that add data are refused before this size is reached.");
    private static final Setting<Boolean> AUTO_REFILL = Setting.of(
            "AUTO_REFILL",
            SettingType.BOOLEAN,
            "true",
            "Lets a worker with `DATA_DIR` set a damaged database aside and refill itself, if that is safe.");
    private static final Setting<Integer> STORAGE_THREADS = Setting.of(
            "STORAGE_THREADS",
            SettingType.integer(1, 64),
            "1",
            "The number of event loops that serve partitions, each with " + PostgresSizes.LANE_CONNECTIONS
                    + " PostgreSQL connections. If there are several, they also serve HTTP."
                    + " Use one for every two cores of this worker.");
    private static final Setting<Duration> STALL_LIMIT = Setting.of(
            "STALL_LIMIT",
            SettingType.DURATION.where(
                    time -> time.toMillis() >= 50 && time.toMillis() <= 10_000, "a duration from 50ms to 10s"),
            "300ms",
            "If PostgreSQL leaves a write or a read unanswered for this long, other workers become leaders."
                    + " The limit grows by itself while most workers are slow. Raise it if single disks often pause.");
    private static final Setting<Optional<Long>> WORKER_CACHE_SIZE = Setting.optional(
            "WORKER_CACHE_SIZE",
            SettingType.SIZE,
            "Superseded by `MEMORY`. The size of the key cache, up to its share of `MEMORY`."
                    + " Without a memory limit, it is at most a quarter of the heap.");
    private static final Setting<Duration> PURGE_AFTER = Setting.of(
            "PURGE_AFTER",
            SettingType.DURATION.where(time -> time.toMillis() >= 1_000, "a duration of at least 1s"),
            "10m",
            "The time for which the tombstone of a deleted key is kept.");
    private static final Setting<Integer> WATCH_HISTORY_KEYS = Setting.of(
            "WATCH_HISTORY_KEYS",
            SettingType.integer(1, 1_000_000),
            "1000",
            "The number of changed keys that a leader remembers for each partition, so that" + " watches can resume.");
    private static final Setting<Long> WATCH_HISTORY_SIZE = Setting.of(
            "WATCH_HISTORY_SIZE",
            SettingType.SIZE.where(size -> size >= 1 << 10 && size <= 64 << 20, "a size from 1KiB to 64MiB"),
            "256KiB",
            "The memory for the changes that a leader remembers, for each partition.");
    private static final Setting<Long> WATCH_VALUE_SIZE = Setting.of(
            "WATCH_VALUE_SIZE",
            SettingType.SIZE.where(size -> size >= 0 && size <= 256 << 10, "a size from 0B to 256KiB"),
            "4KiB",
            "The largest value that a watch event contains. For a larger value, the event has" + " only the size.");
    private static final List<Setting<?>> STORAGE = List.of(
            POSTGRES_SCHEMA,
            POSTGRES_LOSSLESS_FAILOVER,
            POSTGRES_ALLOW_DATA_LOSS,
            POSTGRES_DISK,
            POSTGRES_DISK_SIZE,
            AUTO_REFILL,
            STORAGE_THREADS,
            STALL_LIMIT,
            WORKER_CACHE_SIZE,
            PURGE_AFTER,
            WATCH_HISTORY_KEYS,
            WATCH_HISTORY_SIZE,
            WATCH_VALUE_SIZE);

    static final SettingGroup GROUP = new SettingGroup(
            "Worker",
            Stream.concat(PostgresSettings.ALL.stream(), STORAGE.stream()).toList(),
            PostgresSettings.RULES);

    static final List<SettingGroup> GROUPS = ServerSettings.groupsWith(GROUP);

    public static WorkerSettings read(Configuration configuration) {
        PostgresSettings postgres = new PostgresSettings(configuration);
        WorkerMemory memory = WorkerMemory.ofThisProcess(
                configuration.get(ServerSettings.MEMORY), postgres.dataDir().isPresent());
        long logBytes = memory.heap() / LOG_HEAP_DIVISOR / configuration.get(STORAGE_THREADS);
        StoreSettings store = StoreSettings.DEFAULT.withLog(StoreSettings.Log.within(logBytes));
        return new WorkerSettings(
                ServerSettings.read(configuration),
                postgres,
                store.withDatabase(new StoreSettings.Database(
                        configuration.get(POSTGRES_SCHEMA),
                        configuration.get(POSTGRES_LOSSLESS_FAILOVER),
                        configuration.get(POSTGRES_ALLOW_DATA_LOSS))),
                configuration.get(STORAGE_THREADS),
                new LaneEnvironment.Tuning(
                        configuration.get(STALL_LIMIT).toMillis(),
                        RECONNECT_MILLIS,
                        BackupRequestHandler.DEFAULT_OUTDATED_BYTES,
                        LaneKeyListing.DEFAULT_PAGE_BYTES,
                        LinkSettings.DEFAULTS,
                        consensus(configuration, memory)),
                new WatchFeed.Limits(
                        configuration.get(WATCH_HISTORY_KEYS),
                        Math.toIntExact(configuration.get(WATCH_HISTORY_SIZE)),
                        Math.toIntExact(configuration.get(WATCH_VALUE_SIZE)),
                        WatchFeed.Limits.RESPONSE_BYTES),
                new DiskMonitor.Settings(
                        configuration.get(POSTGRES_DISK).or(postgres::dataDir),
                        configuration.get(POSTGRES_DISK_SIZE),
                        postgres.dataDir().map(OwnPostgres::walDirectory)),
                memory,
                configuration.get(AUTO_REFILL));
    }

    public Worker.Settings role() {
        return new Worker.Settings(
                server.ofNode(lanes), tuning, watchLimits, server.cluster().isAlone());
    }

    private static ConsensusSettings consensus(Configuration configuration, WorkerMemory memory) {
        ConsensusSettings.Times times = ConsensusSettings.Times.DEFAULT;
        ConsensusSettings.Retention retention = ConsensusSettings.Retention.DEFAULT;
        return new ConsensusSettings(
                new ConsensusSettings.Times(
                        times.resendMillis(),
                        times.maxResendMillis(),
                        times.hedgeMillis(),
                        times.prepareTimeoutMillis(),
                        times.quorumTimeoutMillis(),
                        times.quickResponseMillis(),
                        times.maintenance(),
                        new ConsensusSettings.Retention(
                                retention.retryHorizonMillis(),
                                retention.maxIdAheadMillis(),
                                configuration.get(PURGE_AFTER).toMillis())),
                ConsensusSettings.Limits.withCache(new ConsensusSettings.Cache(
                        ConsensusSettings.Cache.DEFAULT.keys(),
                        ConsensusSettings.Cache.DEFAULT.bytes(),
                        memory.heap() / PARTITION_CACHE_HEAP_DIVISOR / configuration.get(STORAGE_THREADS),
                        memory.cacheBytes(configuration.get(WORKER_CACHE_SIZE)) / configuration.get(STORAGE_THREADS))));
    }
}
