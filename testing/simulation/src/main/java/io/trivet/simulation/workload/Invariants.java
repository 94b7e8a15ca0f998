package io.trivet.simulation.workload;

import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.consensus.replica.InMemoryRows;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Intent;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.PartitionMetadata;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.Quorum;
import io.trivet.core.topology.WorkerSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/**
 * Checks the protocol's safety invariants after every event, and records the first violation. Unlike any node, this
 * class sees every row that any database ever stored, so it knows which rows were chosen.
 */
public final class Invariants {
    private record Register(int partition, Bytes key) {}

    /** A proposed row, and the workers that have stored it. */
    private static final class SentRow {
        private final Row row;
        private WorkerSet stored = WorkerSet.empty();
        private boolean chosen;
        private boolean mayBeShown;

        SentRow(Row row) {
            this.row = row;
        }
    }

    private final Map<Register, Map<RowStamp, SentRow>> rows = new HashMap<>();
    private final Map<Register, Row> newestChosen = new HashMap<>();
    private final Map<Register, RowStamp> purged = new HashMap<>();
    private final Map<Register, Ballot> purgedUnder = new HashMap<>();
    private final Map<Integer, TreeMap<Integer, PartitionConfig>> configs = new HashMap<>();
    private final Map<Integer, Map<Integer, Ballot>> promises = new HashMap<>();
    private final Map<Integer, Map<Integer, PartitionConfig>> configsByWorker = new HashMap<>();
    private final Map<Integer, Set<Ballot>> elected = new HashMap<>();
    private final Map<Integer, Set<Integer>> syncedEpochs = new HashMap<>();
    private final TreeMap<Long, ClusterMap> maps = new TreeMap<>();
    private BiFunction<Bytes, Row, Optional<String>> chosenRowCheck = (key, row) -> Optional.empty();
    private final BiConsumer<Bytes, Row> firstChosen;
    private final DamageLog damage = new DamageLog();
    private WorkerSet declaredLost = WorkerSet.empty();
    private Optional<String> violation = Optional.empty();

    /** @param firstChosen gets each row of a data partition once, when it is chosen */
    public Invariants(BiConsumer<Bytes, Row> firstChosen) {
        this.firstChosen = firstChosen;
    }

    public Optional<String> violation() {
        return violation;
    }

    public DamageLog damage() {
        return damage;
    }

    /** Returns the configs that may still form a quorum. */
    public List<PartitionConfig> liveConfigs(int partition) {
        int epoch = elected.getOrDefault(partition, Set.of()).stream()
                .mapToInt(Ballot::epoch)
                .max()
                .orElse(0);
        return List.copyOf(
                configs.getOrDefault(partition, new TreeMap<>()).tailMap(epoch).values());
    }

    /** The check sees every chosen row of a client's key, and returns a violation if it finds one. */
    public void onChosenRow(BiFunction<Bytes, Row, Optional<String>> check) {
        chosenRowCheck = check;
    }

    /** Returns one of the intents that the newest chosen rows have. */
    public Optional<Intent> anyIntent() {
        return newestChosen.entrySet().stream()
                .filter(chosen -> !isReplacedUnseen(chosen.getKey(), chosen.getValue()))
                .flatMap(chosen -> chosen.getValue().state().intent().stream())
                .min(Comparator.comparing(Intent::stamp));
    }

    /** A row that only a later config's quorum holds counts as chosen here once a leader reads it (seed 9836). */
    private boolean isReplacedUnseen(Register register, Row chosen) {
        Ballot last = Ballot.of(Ballot.MAX_EPOCH, 0, 0);
        return rows.get(register).values().stream()
                .anyMatch(sent -> sent.row.stamp().isAbove(chosen.stamp())
                        && isHeldByLaterQuorum(register.partition, sent, last));
    }

    public void report(String message) {
        if (violation.isEmpty()) {
            violation = Optional.of(message);
        }
    }

    /**
     * Invariant 1: two rows of a key with the same stamp are equal.
     *
     * <p>Invariant 9: a new row has a ballot that a quorum has promised.
     */
    void onRowSent(int partition, Bytes key, Row row) {
        if (!elected.getOrDefault(partition, Set.of()).contains(row.stamp().ballot())) {
            report("invariant 9: " + name(partition, key) + " " + row + " is sent before its ballot has won");
        }
        Map<RowStamp, SentRow> stamps = rows.computeIfAbsent(new Register(partition, key), r -> new HashMap<>());
        SentRow before = stamps.putIfAbsent(row.stamp(), new SentRow(row));
        if (before != null && !before.row.equals(row)) {
            report("invariant 1: two rows with one stamp: " + name(partition, key) + " " + before.row + " and " + row);
        }
    }

    public void onCommit(int worker, ReplicaStorage.Write write, ReplicaStorage.CommitResult result) {
        write.acceptorState().ifPresent(state -> onStateStored(worker, write.partition(), state));
        if (result.hasConflict()) {
            report("invariant 1: worker " + worker + " stores a different row with the same stamp as " + write.rows());
        }
        for (int i = 0; i < write.rows().size(); i++) {
            if (result.rows().get(i) == ReplicaStorage.RowStatus.STORED) {
                onRowStored(worker, write.partition(), write.rows().get(i));
            }
        }
    }

    private void onStateStored(int worker, int partition, ReplicaStorage.AcceptorState state) {
        state.config().ifPresent(config -> {
            recordConfig(partition, config);
            configsByWorker.computeIfAbsent(partition, p -> new TreeMap<>()).put(worker, config);
        });
        promises.computeIfAbsent(partition, p -> new TreeMap<>()).put(worker, state.promised());
    }

    private void recordConfig(int partition, PartitionConfig config) {
        PartitionConfig before =
                configs.computeIfAbsent(partition, p -> new TreeMap<>()).putIfAbsent(config.epoch(), config);
        if (before != null && !before.equals(config)) {
            report("two configs for one epoch of p" + partition + ": " + before + " and " + config);
        }
    }

    /**
     * Invariant 3: a replica stores a row below its promise only if that row is already chosen.
     *
     * <p>Invariant 8: a replica that knows it was removed stores nothing. It has dropped its rows, so a new row would
     * stay forever.
     */
    private void onRowStored(int worker, int partition, Row.Entry entry) {
        PartitionConfig last = configsByWorker.getOrDefault(partition, Map.of()).get(worker);
        if (last != null && !last.isReplica(worker)) {
            report("invariant 8: worker " + worker + ", removed by " + last + ", stored " + entry + " of p"
                    + partition);
        }
        Register register = new Register(partition, entry.key());
        Row row = entry.row();
        SentRow sent = sentRow(register, row);
        Ballot promised = promises.getOrDefault(partition, Map.of()).getOrDefault(worker, Ballot.NONE);
        boolean below = row.stamp().ballot().isBelow(promised);
        // A sync copies the last good row without knowing whether it was chosen (rule sync-last-good-row).
        boolean mayBeLastGoodRow =
                !damage.damagedWorkers(partition, entry.key()).isEmpty();
        if (below && !sent.chosen && !isPurged(register, row) && !mayBeLastGoodRow) {
            if (!isHeldByLaterQuorum(partition, sent, promised)) {
                report("invariant 3: worker " + worker + " promised " + promised + " and stored the unchosen "
                        + name(partition, entry.key()) + " " + row);
            }
            // From now on, invariant 2 checks that no leader misses this row.
            recordChosen(register, sent);
        }
        sent.stored = sent.stored.with(worker);
        PartitionConfig config = configs.getOrDefault(partition, new TreeMap<>())
                .get(row.stamp().ballot().epoch());
        if (!sent.chosen && config != null && Quorum.of(config).isReachedBy(sent.stored)) {
            recordChosen(register, sent);
        }
    }

    /**
     * After an aborted or redirected replica change, a row may have no quorum in its own config. It counts as chosen if
     * a majority of a later config's voters has it, because every later quorum and every sync finds it
     * (rule learn-rows-of-this-epoch).
     */
    private boolean isHeldByLaterQuorum(int partition, SentRow sent, Ballot promised) {
        int epoch = sent.row.stamp().ballot().epoch();
        return configs
                .getOrDefault(partition, new TreeMap<>())
                .subMap(epoch, true, promised.epoch(), true)
                .values()
                .stream()
                .map(config -> config.epoch() == epoch ? Quorum.of(config) : new Quorum.Majority(config.voters()))
                .anyMatch(quorum -> quorum.isReachedBy(sent.stored));
    }

    private void recordChosen(Register register, SentRow sent) {
        Row row = sent.row;
        announce(register, sent);
        sent.chosen = true;
        if (register.partition != ClusterMap.MAP_PARTITION && !register.key.equals(PartitionMetadata.KEY)) {
            chosenRowCheck.apply(register.key, row).ifPresent(this::report);
        }
        if (!isPurged(register, row)) {
            newestChosen.merge(register, row, (a, b) -> b.stamp().isAbove(a.stamp()) ? b : a);
        }
    }

    private void announce(Register register, SentRow sent) {
        if (!sent.mayBeShown && register.partition != ClusterMap.MAP_PARTITION) {
            firstChosen.accept(register.key, sent.row);
        }
        sent.mayBeShown = true;
    }

    /** A verified leader lists a row that only a later config's quorum holds, without having read it. */
    void onVerified(int partition, Ballot ballot) {
        rows.forEach((register, sentRows) -> {
            if (register.partition != partition) {
                return;
            }
            RowStamp newest =
                    newestChosenRow(partition, register.key).map(Row::stamp).orElse(RowStamp.NONE);
            sentRows.values().stream()
                    .filter(sent -> sent.row.stamp().isAbove(newest))
                    .filter(sent -> !sent.mayBeShown && sent.stored.contains(ballot.worker()))
                    .filter(sent -> sent.row.stamp().ballot().epoch() < ballot.epoch())
                    .filter(sent -> !isPurged(register, sent.row) && isHeldByLaterQuorum(partition, sent, ballot))
                    .forEach(sent -> announce(register, sent));
        });
    }

    private SentRow sentRow(Register register, Row row) {
        return rows.computeIfAbsent(register, r -> new HashMap<>()).computeIfAbsent(row.stamp(), s -> new SentRow(row));
    }

    private boolean isPurged(Register register, Row row) {
        RowStamp purgedUpTo = purged.get(register);
        return purgedUpTo != null && !row.stamp().isAbove(purgedUpTo);
    }

    /**
     * Invariants 2, 5 and 7: every later leader learns a chosen row or a newer one, and purged values never return. A
     * learned row counts as chosen from then on; see {@link #isHeldByLaterQuorum}.
     */
    public void onRowLearned(int partition, Ballot ballot, Bytes key, Optional<Row> known) {
        Register register = new Register(partition, key);
        Row chosen = newestChosen.get(register);
        boolean later = chosen != null && !chosen.stamp().ballot().isAbove(ballot);
        boolean behind =
                later && (known.isEmpty() || chosen.stamp().isAbove(known.get().stamp()));
        // A leader cannot tell a lost tombstone from a purged one, and no client can either.
        boolean lostTombstone = behind
                && known.isEmpty()
                && damage.wasDamaged(key)
                && PartitionMetadata.of(newestChosenRow(partition, PartitionMetadata.KEY))
                        .covers(chosen);
        if (behind && !lostTombstone) {
            report("invariant 2: the leader under " + ballot + " knows " + name(partition, key) + " as "
                    + known.map(Row::toString).orElse("absent") + ", but " + chosen + " was chosen");
        }
        known.ifPresent(row -> recordChosen(register, sentRow(register, row)));
        boolean resurrected = known.isPresent()
                && known.get().state().isPresent()
                && !key.equals(PartitionMetadata.KEY)
                && purged.containsKey(register)
                && !ballot.isBelow(purgedUnder.get(register))
                && !known.get().state().etag().isAbove(purged.get(register));
        if (resurrected) {
            report("invariant 5: " + name(partition, key) + " " + known.get() + " reappeared after a purge");
        }
    }

    /** Invariant 10: all undamaged voters have a settled row, unless they have newer rows, or a newer row is chosen. */
    public void onSettled(int worker, int partition, InMemoryRows stored) {
        PartitionConfig config = configs.get(partition)
                .get(stored.acceptorState(partition).promised().epoch());
        for (Row.Entry entry : stored.settledRows(partition)) {
            Register register = new Register(partition, entry.key());
            RowStamp stamp = entry.row().stamp();
            boolean replaced = isPurged(register, entry.row())
                    || newestChosenRow(partition, entry.key())
                            .filter(chosen -> chosen.stamp().isAbove(stamp))
                            .isPresent();
            WorkerSet lacking = rows.get(register).values().stream()
                    .filter(sent -> !stamp.isAbove(sent.row.stamp()))
                    .map(sent -> sent.stored)
                    .reduce(config.voters().minus(damage.damagedWorkers(partition, entry.key())), WorkerSet::minus);
            if (!replaced && !lacking.isEmpty()) {
                report("invariant 10: worker " + worker + " has settled " + name(partition, entry.key()) + " "
                        + entry.row() + ", which " + lacking + " lack");
            }
        }
    }

    /** Returns empty if the key was purged or never written. */
    public Optional<Row> newestChosenRow(int partition, Bytes key) {
        return Optional.ofNullable(newestChosen.get(new Register(partition, key)));
    }

    /** Invariant 11: the chosen watermark covers the decisions of a purged row. */
    void onPurge(int partition, Ballot ballot, Bytes key, Row tombstone) {
        OperationId covered = PartitionMetadata.of(newestChosenRow(partition, PartitionMetadata.KEY))
                .newestId();
        if (tombstone.state().transactions().decisions().newestId().isAbove(covered)) {
            report("invariant 11: " + name(partition, key) + " is purged with a decision above " + covered);
        }
        Register register = new Register(partition, key);
        purgedUnder.merge(register, ballot, Ballot::max);
        purged.merge(register, tombstone.stamp(), (a, b) -> b.isAbove(a) ? b : a);
        newestChosen.computeIfPresent(register, (r, row) -> isPurged(register, row) ? null : row);
    }

    /** Invariant 4: once a leader is elected under a config, the previous config can no longer form a quorum. */
    public void onElected(int partition, Ballot ballot, PartitionConfig config) {
        recordConfig(partition, config);
        elected.computeIfAbsent(partition, p -> new HashSet<>()).add(ballot);
        Map.Entry<Integer, PartitionConfig> before = configs.get(partition).lowerEntry(config.epoch());
        if (before == null) {
            return;
        }
        WorkerSet open = WorkerSet.empty();
        Map<Integer, Ballot> promised = promises.getOrDefault(partition, Map.of());
        for (int worker : before.getValue().replicas().toArray()) {
            boolean sealed = promised.getOrDefault(worker, Ballot.NONE).epoch() > before.getKey();
            if (!sealed && !declaredLost.contains(worker)) {
                open = open.with(worker);
            }
        }
        if (Quorum.of(before.getValue()).isReachedBy(open)) {
            report("invariant 4: " + ballot + " leads p" + partition + " with config " + config + ", while " + open
                    + " can still form a quorum of " + before.getValue());
        }
    }

    /** Each version of the cluster map is chosen only once, and the cluster version never falls. */
    public void onMapChosen(ClusterMap map) {
        ClusterMap before = maps.putIfAbsent(map.version(), map);
        if (before != null && !before.equals(map)) {
            report("two cluster maps of version " + map.version() + ": " + before + " and " + map);
        }
        Map.Entry<Long, ClusterMap> older = maps.lowerEntry(map.version());
        if (older != null && older.getValue().clusterVersion() > map.clusterVersion()) {
            report("the cluster version falls in the map of version " + map.version());
        }
        Optional.ofNullable(maps.get(map.version() - 1)).ifPresent(previous -> checkSyncs(previous, map));
    }

    void onSynced(int partition, int epoch) {
        syncedEpochs.computeIfAbsent(partition, p -> new HashSet<>()).add(epoch);
    }

    public boolean isSynced(int partition, int epoch) {
        return syncedEpochs.getOrDefault(partition, Set.of()).contains(epoch);
    }

    /** Invariant 13: a joining replica becomes a voter only after a leader has synced it. */
    private void checkSyncs(ClusterMap previous, ClusterMap next) {
        for (int partition = 0; partition < next.partitions().size(); partition++) {
            PartitionConfig before = previous.config(partition);
            boolean promoted =
                    !before.voters().containsAll(next.config(partition).voters());
            if (promoted && !isSynced(partition, before.epoch())) {
                report("invariant 13: the change " + before + " of p" + partition + " has completed without a sync");
            }
        }
    }

    /** A recovery relies on the operator's word that these workers never vote again. */
    public void onDeclaredLost(WorkerSet workers) {
        declaredLost = workers;
    }

    public Optional<ClusterMap> newestMap() {
        return Optional.ofNullable(maps.lastEntry()).map(Map.Entry::getValue);
    }

    private static String name(int partition, Bytes key) {
        return "p" + partition + "/" + (key.equals(PartitionMetadata.KEY) ? "watermark" : key);
    }
}
