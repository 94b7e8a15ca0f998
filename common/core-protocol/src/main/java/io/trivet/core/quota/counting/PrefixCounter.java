package io.trivet.core.quota.counting;

import io.trivet.core.FutureSequence;
import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.consensus.protocol.KeyInDoubtException;
import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.consensus.protocol.WorkerHealth;
import io.trivet.core.consensus.tracking.WriteObservers;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.PartitionMetadata;
import io.trivet.core.data.Row;
import io.trivet.core.data.ScannedKey;
import io.trivet.core.history.HistoryRules;
import io.trivet.core.quota.PartitionUse;
import io.trivet.core.quota.QuotaAllowance;
import io.trivet.core.quota.QuotaRule;
import io.trivet.core.quota.QuotaStatus;
import io.trivet.core.quota.QuotaUse;
import io.trivet.core.topology.DiskLevel;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;

/**
 * Knows the use of one prefix in one partition, for as long as no other leader can have written. It counts the stored
 * rows, and adds the change of each write. A count can miss a concurrent write, so it is repeated after writes.
 */
final class PrefixCounter implements WriteObservers.Observer {
    private static final int PAGE_KEYS = 1_000;

    /** Further time is a stall instead of work. A pause of 30 s would otherwise stop all counts for 25 minutes. */
    private static final long MAX_QUERY_MILLIS = 200;

    private final Leader leader;
    private final int generation;
    private final Bytes prefix;
    private final HistoryRules.Cache historyRules = new HistoryRules.Cache();
    private Optional<QuotaAllowance> allowance = Optional.empty();
    private Count last;

    /** The overdue tombstones that the last report could leave out. */
    private QuotaUse excused = QuotaUse.NONE;

    private Optional<Count> running = Optional.empty();
    private long turn = Long.MIN_VALUE;
    private long queryMillis;
    private int deletesLeft;

    PrefixCounter(Leader leader, Bytes prefix) {
        this.leader = leader;
        this.generation = leader.observers().generation();
        this.prefix = prefix;
        this.last = new Count();
        leader.observers().add(this);
    }

    boolean observes(Leader present) {
        return present == leader && generation == leader.observers().generation();
    }

    void close() {
        leader.observers().remove(this);
        endAllowance();
    }

    private void endAllowance() {
        allowance.ifPresent(QuotaAllowance::close);
        allowance = Optional.empty();
    }

    PartitionUse report() {
        allowance.ifPresent(used -> used.refresh(rule()));
        if (rule() == QuotaRule.NONE) {
            endAllowance();
        }
        return new PartitionUse(isCounted() ? last.use.minus(excuse()) : last.use, isCounted());
    }

    /**
     * A purge needs all replicas, so a team can do nothing about the tombstones that wait for a worker. They do not
     * count while the disks have room. Once their backlog is purged, no further tombstone is excused.
     */
    private QuotaUse excuse() {
        QuotaUse overdue = last.recent.overdueIn(last.use, leader.leadership().wallClockMillis());
        excused = lacksReplica() || leader.hasPurgeBacklog() ? overdue : overdue.atMost(excused);
        return anyReplica(worker -> health().disk(worker) != DiskLevel.OK) ? QuotaUse.NONE : excused;
    }

    private boolean lacksReplica() {
        return anyReplica(worker -> !health().hasDatabase(worker));
    }

    private boolean anyReplica(IntPredicate condition) {
        return leader.leadership().config().replicas().count(condition) > 0;
    }

    private WorkerHealth health() {
        return leader.leadership().env().client().health();
    }

    private QuotaRule rule() {
        return leader.leadership().env().client().quotas().stream()
                .filter(status -> status.quota().prefix().equals(prefix))
                .map(QuotaStatus::rule)
                .findAny()
                .orElse(QuotaRule.NONE);
    }

    @Override
    public boolean countsQuota() {
        return true;
    }

    @Override
    public boolean allowsBeyondQuota(Bytes key, QuotaUse growth) {
        QuotaRule rule = key.startsWith(prefix) ? rule() : QuotaRule.NONE;
        if (rule != QuotaRule.NONE && allowance.isEmpty()) {
            allowance = Optional.of(new QuotaAllowance(
                    leader.leadership().env().client().limits().newScope()));
        }
        return rule == QuotaRule.NONE || allowance.orElseThrow().take(rule, key, growth);
    }

    boolean isCounting() {
        return running.isPresent();
    }

    boolean isCounted() {
        return last.isComplete;
    }

    /** The counter with the earliest turn counts next. */
    long turn() {
        return turn;
    }

    void setTurn(long millis) {
        turn = millis;
    }

    /** Returns the time for the queries of the latest count, even if that count has failed. */
    long queryMillis() {
        return queryMillis;
    }

    /** A new leader's database may lack chosen rows until the leader is verified. */
    boolean needsCount() {
        return last.exactUntil <= leader.leadership().wallClockMillis()
                && observes(leader)
                && leader.leadership().isVerified();
    }

    @Override
    public void onReplacing(Bytes key, Row row) {
        if (key.startsWith(prefix)) {
            // The leader does not know a key while it repairs it. Such a row changes nothing.
            Optional<ListedKey> after = Optional.of(ListedKey.withHistory(key, row.state()));
            replace(key, knownOr(key, after), after);
        }
    }

    @Override
    public void onPurged(Bytes key, Row tombstone) {
        if (key.startsWith(prefix)) {
            replace(key, Optional.of(ListedKey.withHistory(key, tombstone.state())), Optional.empty());
        }
    }

    private void replace(Bytes key, Optional<ListedKey> before, Optional<ListedKey> after) {
        allowance.ifPresent(used -> used.onChange(key, useOf(after).minus(useOf(before))));
        last.replace(key, before, after);
        running.ifPresent(count -> count.replace(key, before, after));
    }

    private static QuotaUse useOf(Optional<ListedKey> row) {
        return row.map(QuotaUse::of).orElse(QuotaUse.NONE);
    }

    /** Returns empty for a key that is known to have no row. */
    private Optional<ListedKey> knownOr(Bytes key, Optional<ListedKey> ifUnknown) {
        return leader.cache().isKnown(key)
                ? leader.cache().knownRow(key).map(row -> ListedKey.withHistory(key, row.state()))
                : ifUnknown;
    }

    Future<Void> count(ReplicaStorage storage) {
        Count count = new Count();
        boolean hasUnstoredRows = leader.cache().dirtyKeys().stream().anyMatch(key -> key.startsWith(prefix));
        count.exactUntil = hasUnstoredRows ? 0 : KeyState.NEVER;
        count.uncounted = Optional.of(KeySpan.of(prefix, Bytes.EMPTY));
        running = Optional.of(count);
        queryMillis = 0;
        // The other quotas wait for this count. After a failover, they all wait for their first one.
        deletesLeft = isCounted() ? PAGE_KEYS : 0;
        return FutureSequence.repeat(
                        count.uncounted.get(), span -> query(storage, span).compose(count::addPage))
                .onSuccess(done -> last = count)
                .andThen(done -> running = Optional.empty());
    }

    private Future<ReplicaStorage.ListPage> query(ReplicaStorage storage, KeySpan span) {
        long start = leader.leadership().nowMillis();
        return storage.listRows(leader.leadership().partition(), span, PAGE_KEYS)
                .andThen(done -> queryMillis += Math.min(leader.leadership().nowMillis() - start, MAX_QUERY_MILLIS));
    }

    /** An expired value counts until it is deleted, and the next sweep may be minutes away. */
    private Future<Void> deleteExpired(List<ListedKey> items) {
        long now = leader.leadership().wallClockMillis();
        List<ListedKey> expired = items.stream()
                .filter(item -> expiryOf(item) <= now)
                .limit(deletesLeft)
                .toList();
        deletesLeft -= expired.size();
        return FutureSequence.forEachInBatches(
                expired,
                item -> leader.cache().expire(item.key()).<Void>mapEmpty().recover(KeyInDoubtException::skip));
    }

    /** Usually a purge drops the aged history of a deleted key, but no purge runs without all replicas. */
    private long expiryOf(ListedKey item) {
        if (item.metadata().isPresent()) {
            return item.expiresAt();
        } else if (item.historyBytes() == 0 || !lacksReplica()) {
            return KeyState.NEVER;
        }
        return historyRules
                .of(PartitionMetadata.of(leader.cache().knownRow(PartitionMetadata.KEY)))
                .covering(item.key())
                .map(rule -> item.metadata().writtenAt() + rule.ageMillis())
                .orElse(KeyState.NEVER);
    }

    /** One count of the stored rows, together with the later writes of the keys that it has passed. */
    private final class Count {
        private final RecentTombstones recent = new RecentTombstones(
                leader.leadership().settings().times().retention().purgeGraceMillis());
        private Optional<KeySpan> uncounted = Optional.empty();
        private QuotaUse use = QuotaUse.NONE;
        private long exactUntil;
        private boolean isComplete;

        Future<Optional<KeySpan>> addPage(ReplicaStorage.ListPage page) {
            for (ScannedKey item : page.items()) {
                // The stored row may not be chosen yet, and a list gives no size for a key with an intent.
                Optional<ListedKey> stored = item instanceof ListedKey listed ? Optional.of(listed) : Optional.empty();
                knownOr(item.key(), stored).ifPresent(row -> add(row, QuotaUse.of(row)));
            }
            List<ListedKey> listed = page.listedKeys();
            listed.forEach(item -> exactUntil = Math.min(exactUntil, expiryOf(item)));
            isComplete = !page.hasMore();
            uncounted = uncounted.filter(span -> page.hasMore()).map(span -> span.afterKey(page.lastKey()));
            return deleteExpired(listed).map(uncounted);
        }

        void replace(Bytes key, Optional<ListedKey> before, Optional<ListedKey> after) {
            exactUntil = 0;
            if (uncounted.filter(span -> span.contains(key)).isEmpty()) {
                before.ifPresent(row -> add(row, QuotaUse.NONE.minus(QuotaUse.of(row))));
                after.ifPresent(row -> add(row, QuotaUse.of(row)));
            }
        }

        private void add(ListedKey row, QuotaUse change) {
            use = use.plus(change);
            recent.add(row, change, leader.leadership().wallClockMillis());
        }
    }
}
