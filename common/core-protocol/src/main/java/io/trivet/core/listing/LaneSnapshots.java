package io.trivet.core.listing;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.tracking.WriteObservers;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.PartitionMetadata;
import io.trivet.core.data.Row;
import io.trivet.core.data.TransactionStep;
import io.trivet.core.limit.Limit;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.core.sharing.SharedKeyRules;
import io.trivet.core.topology.ClusterMap;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Keeps the marks of one lane, and limits how long they hold writes. docs/internals/rules.md has the rules. */
final class LaneSnapshots {
    private static final long MAX_BYTES = 16 << 20;
    private static final int BYTES_PER_MARK = 16 << 10;
    private static final int BYTES_PER_KEY = 256;
    private static final long MAX_AGE_MILLIS = 30_000;
    private static final long MAX_HOLD_MILLIS = 1_000;
    private static final long MAX_RENEWAL_HOLD_MILLIS = 200;
    private static final int REST_PER_HOLD = 3;

    /** An overdue snapshot may ask for a hold during a rest. The lane makes up for at most this much rest later. */
    private static final long MAX_POSTPONED_REST_MILLIS = 3_000;

    /** The pages of each snapshot take CPU time from the writers. So a shared hold counts up to this many times. */
    private static final int MAX_HOLD_WEIGHT = 3;

    private final Scheduler scheduler;
    private final Limit memory;
    private final Map<Long, Mark> marks = new LinkedHashMap<>();
    private final Map<Long, Promise<Void>> holds = new LinkedHashMap<>();
    private Scheduler.Cancellable holdTimer = () -> {};
    private long holdStart;
    private int holdWeight;
    private long restEnd;
    private long nextHoldAt;

    LaneSnapshots(Scheduler scheduler, LimitRegistry limits) {
        this.scheduler = scheduler;
        this.memory = limits.open(LimitName.SNAPSHOT_MEMORY, MAX_BYTES);
        this.restEnd = scheduler.nowMillis();
        this.nextHoldAt = restEnd;
    }

    SnapshotMark.Answer mark(SnapshotMark request, ClusterMap map, LeaderGroup group) {
        long id = request.query().snapshotId();
        if (request.step() == SnapshotMark.Step.HOLD && scheduler.nowMillis() >= nextHoldAt) {
            hold(id, group.env());
        } else {
            release(id);
        }
        boolean unchanged = marks.containsKey(id) && !marks.get(id).changed;
        if (unchanged) {
            marks.get(id).listable = true;
        } else {
            drop(id);
            new Mark(request.query(), map, group).open();
        }
        // All waiting snapshots should join a running hold, so that they do not become overdue one after the other.
        long waitEnd = request.step() == SnapshotMark.Step.HOLD || !holds.isEmpty() ? nextHoldAt : restEnd;
        return new SnapshotMark.Answer(unchanged, Math.max(0, waitEnd - scheduler.nowMillis()));
    }

    /** Returns the marked state of the changed keys, or empty if one may be unseen (rule mark-needs-same-leader). */
    Optional<Map<Bytes, Optional<ListedKey>>> replacedKeys(LaneQuery query) {
        return Optional.ofNullable(marks.get(query.snapshotId()))
                .filter(mark -> mark.query.partitions().equals(query.partitions()))
                .filter(mark -> mark.group.isUnchanged())
                .map(mark -> mark.replaced);
    }

    /** A snapshot still shows the values that have expired since its mark. */
    long limitCutoff(LaneQuery query, long expiryCutoff) {
        Mark mark = marks.get(query.snapshotId());
        return mark == null ? expiryCutoff : Math.min(expiryCutoff, mark.earliestTime);
    }

    /** Holds that overlap share one limit. They also end soon after their gateways have fallen silent. */
    private void hold(long id, ReplicaEnvironment env) {
        if (holds.isEmpty()) {
            holdStart = scheduler.nowMillis();
            holdWeight = 0;
        }
        if (holds.putIfAbsent(id, Promise.promise()) == null && holdWeight < MAX_HOLD_WEIGHT) {
            holdWeight++;
        }
        long millisLeft = holdStart + env.timeLimits().withDistance(MAX_HOLD_MILLIS) - scheduler.nowMillis();
        if (millisLeft > 0) {
            holdTimer.cancel();
            holdTimer = scheduler.schedule(
                    Math.min(millisLeft, env.timeLimits().snapshotHoldMillis()),
                    () -> List.copyOf(holds.keySet()).forEach(this::release));
        }
    }

    void release(long id) {
        Promise<Void> hold = holds.remove(id);
        if (hold != null) {
            if (holds.isEmpty()) {
                startRest();
            }
            hold.complete();
        }
    }

    private void startRest() {
        long now = scheduler.nowMillis();
        // A paused process must not rest for a multiple of its pause.
        long heldMillis = Math.min(1 + now - holdStart, MAX_HOLD_MILLIS);
        long postponedMillis = Math.max(0, restEnd - holdStart);
        restEnd = now + postponedMillis + REST_PER_HOLD * Math.min(holdWeight * heldMillis, MAX_HOLD_MILLIS);
        nextHoldAt = Math.max(now + heldMillis, restEnd - MAX_POSTPONED_REST_MILLIS);
    }

    void drop(long id) {
        Mark mark = marks.remove(id);
        if (mark != null) {
            mark.group.observers().remove(mark);
            mark.timer.cancel();
            mark.listable = false;
            memory.release(mark.bytes);
        }
    }

    /** The state of a query's keys at one time. It stores only the keys that change afterwards. */
    private final class Mark implements WriteObservers.Observer {
        private final LaneQuery query;
        private final ClusterMap map;
        private final LeaderGroup group;
        private final Scheduler.Cancellable timer;
        private final Map<Leader, Long> times = new HashMap<>();
        private final Map<Bytes, Optional<ListedKey>> replaced = new HashMap<>();
        private long earliestTime = Long.MAX_VALUE;
        private boolean changed;
        private boolean listable;
        private long bytes;

        Mark(LaneQuery query, ClusterMap map, LeaderGroup group) {
            this.query = query;
            this.map = map;
            this.group = group;
            this.timer = scheduler.schedule(MAX_AGE_MILLIS, () -> drop(query.snapshotId()));
        }

        void open() {
            marks.put(query.snapshotId(), this);
            long clock = scheduler.wallClockMillis();
            for (Leader leader : group.leaders()) {
                long time = leader.leadership().wallClockMillis(clock);
                times.put(leader, time);
                earliestTime = Math.min(earliestTime, time);
            }
            group.observers().add(this);
            for (Bytes key : group.dirtyKeys(query.span())) {
                if (knownRow(key).flatMap(row -> row.state().intent()).isPresent()) {
                    changed = true;
                    leaderOf(key).abortIntentWhenOverdue(key);
                }
            }
            count(BYTES_PER_MARK);
        }

        @Override
        public void onReplacing(Bytes key, Row next) {
            boolean isFirstChange = query.span().contains(key) && !replaced.containsKey(key);
            changed |= isFirstChange;
            changed |= endsValues(key, next);
            if (!isFirstChange || !listable) {
                return;
            }
            Optional<Row> before = knownRow(key);
            long wallClockMillis = times.get(leaderOf(key));
            Optional<KeyState> expired = before.map(Row::state).filter(state -> state.isExpired(wallClockMillis));
            if (!leaderOf(key).cache().isKnown(key)
                    || expired.isPresent() && !provesExpiry(next.state(), expired.get())) {
                drop(query.snapshotId());
                return;
            }
            Optional<ListedKey> shown = before.filter(row -> expired.isEmpty())
                    .flatMap(row -> ListedKey.of(key, row, query.includeValues()));
            replaced.put(key, shown);
            count(BYTES_PER_KEY + shown.map(ListedKey::bytes).orElse(key.length()));
        }

        /** Other lists may now omit an unwritten value that the mark saw as live (rule stored-time-changes-marks). */
        private boolean endsValues(Bytes key, Row next) {
            return key.equals(PartitionMetadata.KEY)
                    && PartitionMetadata.of(Optional.of(next)).expiredUpTo() > earliestTime;
        }

        /** An earlier write may renew the value, or another site's version outlive it (rule prove-expiry-at-mark). */
        private static boolean provesExpiry(KeyState next, KeyState expired) {
            return next.writtenAt() >= expired.expiresAt()
                    && SharedKeyRules.conflicts(expired.clock().shared(), 0) == 0;
        }

        /** One costly snapshot must not end the others. Among equal marks, the oldest is likely to be abandoned. */
        private void count(long more) {
            bytes += more;
            memory.add(more);
            while (!memory.hasRoom(0)) {
                memory.refuse();
                Mark largest = Collections.max(marks.values(), Comparator.comparingLong(mark -> mark.bytes));
                drop(largest.query.snapshotId());
            }
        }

        @Override
        public Optional<Future<Void>> holdOn(Operation operation) {
            return currentHold().filter(any -> query.span().contains(operation.key()) && mustWait(operation));
        }

        /** Transactions that already have their anchor among these keys go on, so that their intents end. */
        private boolean mustWait(Operation operation) {
            // A reader must not cost an owner its lock or key (rule hold-renewals-briefly).
            boolean renews = operation.action() instanceof Action.OnLock || operation.action() instanceof Action.Touch;
            if (renews
                    && scheduler.nowMillis() - holdStart
                            >= group.env().timeLimits().withDistance(MAX_RENEWAL_HOLD_MILLIS)) {
                return false;
            }
            return operation.action() instanceof TransactionStep.WriteIntent claim
                    ? claim.anchor()
                            .filter(anchor -> query.span().contains(anchor.key()))
                            .isEmpty()
                    : !operation.isRead() && !(operation.action() instanceof TransactionStep);
        }

        /** Reads wait behind an expiry, so a long hold would look like a dead leader (rule hold-expiry-briefly). */
        @Override
        public Optional<Future<Void>> holdOn(Bytes key, Row next) {
            long now = scheduler.wallClockMillis();
            long millis = group.env().timeLimits().blockedMillis();
            return currentHold()
                    .filter(any -> next.state().intent().isEmpty())
                    .filter(any -> endsValues(key, next)
                            || knownRow(key)
                                    .filter(row -> row.state().isExpired(now))
                                    .isPresent())
                    .map(hold -> Future.any(hold, scheduler.delay(millis)).<Void>mapEmpty());
        }

        private Optional<Future<Void>> currentHold() {
            return Optional.ofNullable(holds.get(query.snapshotId())).map(Promise::future);
        }

        private Optional<Row> knownRow(Bytes key) {
            return query.span().contains(key) ? leaderOf(key).cache().knownRow(key) : Optional.empty();
        }

        private Leader leaderOf(Bytes key) {
            return group.leaderOf(map.partitionOf(key.array()));
        }
    }
}
