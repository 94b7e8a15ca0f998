package io.trivet.http.server;

import io.trivet.core.Scheduler;
import io.trivet.core.StartLoop;
import io.trivet.core.data.KeyState;
import io.trivet.core.limit.Limit;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.memory.FairShare;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Starts the {@link Work} of one event loop, as far as there is room for its weight. The rest waits. Users take turns
 * by the weight of their work, so a flood delays mostly its own user.
 *
 * <p>Work is refused only if the queue is full, or once it can no longer finish in time. An earlier refusal would come
 * back at once as a retry, and cost the processor time that the node lacks.
 */
public final class RequestQueue {
    /** Renewals of leases may run beyond the limit, so that other load does not cost a client its locks. */
    static final int RESERVED_FOR_RENEWALS = 64;

    /** A request may run this many operations at a time even on a busy cluster. */
    public static final int MIN_PARALLELISM = AdaptiveRequestLimit.MIN_LIMIT;

    /** Batches of renewals are heavier. They have their own places, so that they cannot take those of the locks. */
    static final int RESERVED_FOR_BATCHES = 8;

    /** An estimate for the objects of a waiting request. */
    static final int BYTES_PER_REQUEST = 2 << 10;

    /**
     * A full queue shows that waiting does not slow a user's clients down. The same number of requests must then be
     * refused with any queue, and a long one only adds delay. So the user keeps this many places, until none of its
     * requests has been refused for {@link #FLOOD_MILLIS}.
     */
    static final int MAX_WAITING_IN_FLOOD = 128;

    static final long FLOOD_MILLIS = 1_000;

    /** Unusually slow work stops counting. Otherwise an unavailable partition would keep all others waiting. */
    private static final int STUCK_FACTOR = 4;

    private static final long MIN_STUCK_MILLIS = 1_000;
    private static final long MAX_SAMPLE_MILLIS = 2_000;
    private static final int SAMPLES = 8;
    private static final long WAKE_MILLIS = 100;
    private static final long SHARED_MILLIS = 60_000;

    private final Scheduler scheduler;
    private final AdaptiveRequestLimit limit;
    private final Size maxSize;
    private final Limit running;
    private final Map<FlowName, Flow> flows = new HashMap<>();
    private final TreeSet<Flow> nextFlows =
            new TreeSet<>(Comparator.<Flow>comparingDouble(flow -> flow.served).thenComparingLong(flow -> flow.number));
    private final Set<Turn> counted = new LinkedHashSet<>();
    private final StartLoop loop = new StartLoop();
    private final FairShare places;
    private final Map<Work.Kind, FairShare> reservedPlaces;

    /** The weight that the last started flow had been served. A flow that was idle continues from here. */
    private double baseline;

    private double averageMillis;
    private String lastUser = FairShare.NO_USER;
    private long sharedUntil = Long.MIN_VALUE;
    private long lastFlowNumber;
    private long countedBytes;
    private int countedOperations;
    private int waiting;
    private boolean wakeScheduled;

    /** The most requests that may run, and their values' bytes. The most that may wait, and their memory. */
    public record Size(int running, long runningBytes, int waiting, long waitingBytes) {}

    /**
     * @param operations the operations that it causes at a time
     * @param bytes the values that it moves
     * @param heldBytes the memory that it holds while it waits
     */
    public record Work(Kind kind, int operations, long bytes, long heldBytes) {
        private static final int BYTES_PER_OPERATION = 16 << 10;

        /** Large values delay the small writes of other users. So they count as many operations, whose limit adapts. */
        public int operationsIfShared() {
            return (int) Math.max(operations, bytes / BYTES_PER_OPERATION);
        }

        /** Each kind of a user's work has its own turns, so that the user's uploads do not delay its lists. */
        public enum Kind {
            ORDINARY,
            RENEWAL,
            RENEWAL_BATCH,
            PAGE,
            SNAPSHOT,
            /** The limits on watchers and connections bound these reads, so they need no place. */
            LONG_POLL
        }
    }

    /** Each flow has its own share of the places, so that a user's writes cannot take those of its renewals. */
    private record FlowName(String user, Work.Kind kind) {
        String text() {
            return kind + " " + user;
        }
    }

    /** The waiting work of one user and kind. The flow that has been served the least weight goes next. */
    private final class Flow {
        final long number = ++lastFlowNumber;
        final Set<Turn> turns = new LinkedHashSet<>();
        double served;
        long floodEnd = Long.MIN_VALUE;

        void charge(double weight) {
            nextFlows.remove(this);
            served += weight;
            if (!turns.isEmpty()) {
                nextFlows.add(this);
            }
        }
    }

    /** One piece of work, from its arrival to its end. */
    public final class Turn {
        private final Caller caller;
        /** A check of a key can change the caller's payer, but a place must return to the share that it came from. */
        private final String user;

        private final Work work;
        private final long arrivedAt = scheduler.nowMillis();
        private final long deadline;
        private Promise<Void> dequeued;
        private long startedAt = arrivedAt;
        private int operations;
        private boolean isRunning;

        private Turn(Caller caller, Work work, long timeoutMillis) {
            this.caller = caller;
            this.user = caller.payer();
            this.work = work;
            this.deadline = arrivedAt + timeoutMillis;
            this.operations = work.operations;
        }

        public long waitedMillis() {
            return startedAt - arrivedAt;
        }

        public long millisLeft() {
            return Math.max(1, deadline - scheduler.nowMillis());
        }

        /** Returns how many of its operations this work may run at a time: its share of the queue's limit. */
        public int parallelism() {
            long share = counted.contains(this) ? (long) limit.current() * operations / countedOperations : 0;
            return (int) Math.max(MIN_PARALLELISM, Math.min(operations, share));
        }

        public boolean isIn(RequestQueue queue) {
            return queue == RequestQueue.this;
        }

        /** Corrects the weight of a request whose operations were unknown at its start. */
        public void weigh(int actualOperations) {
            if (counted.contains(this)) {
                Flow flow = flows.get(name());
                if (flow != null) {
                    flow.charge(weight(actualOperations - operations, 0));
                }
                countedOperations += actualOperations - operations;
                operations = actualOperations;
            }
        }

        /** Record only served work. Timeouts on a partition without a quorum must not throttle the others. */
        public void recordLatency(int leader, long millis, int servedOperations) {
            limit.record(leader, millis, servedOperations, countedOperations);
        }

        /** For work that may also wait for other clients. It never lowers the limit below that of an idle node. */
        public void recordWait(int leader) {
            long millis = scheduler.nowMillis() - startedAt;
            if (millis < AdaptiveRequestLimit.FAST_MILLIS) {
                recordLatency(leader, millis, operations);
            } else {
                limit.takeBackGrowth(operations);
            }
        }

        /** A large batch would otherwise start all its writes on a stalled cluster, each with an unknown outcome. */
        public void recordUnavailable() {
            if (operations > MIN_PARALLELISM) {
                limit.takeBackGrowth(1);
            }
        }

        /** Makes room before the work has ended, because it waits for something else from now on. */
        public void leave() {
            if (isRunning) {
                isRunning = false;
                running.release(1);
                stopCounting();
                startWaiting();
            }
        }

        private void stopCounting() {
            if (counted.remove(this)) {
                countedOperations -= operations;
                countedBytes -= work.bytes;
            }
        }

        private FlowName name() {
            return new FlowName(user, work.kind);
        }

        private long latestStart() {
            return deadline - DeadlineMargin.millis(deadline - arrivedAt, 20, (long) (3 * averageMillis));
        }
    }

    /** @param name the name of the limit on running work */
    public RequestQueue(
            Scheduler scheduler, LimitRegistry limits, LimitName name, Size maxSize, BooleanSupplier hasSeveralUsers) {
        this.scheduler = scheduler;
        this.running = limits.open(name, maxSize.running);
        this.limit = new AdaptiveRequestLimit((int) running.max(), this::isShared);
        this.maxSize = maxSize;
        this.places = new FairShare(limits.open(LimitName.HTTP_QUEUE, maxSize.waitingBytes), () -> true);
        this.reservedPlaces = new EnumMap<>(Work.Kind.class);
        reservedPlaces.put(
                Work.Kind.RENEWAL,
                new FairShare(limits.open(LimitName.HTTP_RENEWALS, RESERVED_FOR_RENEWALS), hasSeveralUsers));
        reservedPlaces.put(
                Work.Kind.RENEWAL_BATCH,
                new FairShare(limits.open(LimitName.HTTP_RENEWAL_BATCHES, RESERVED_FOR_BATCHES), hasSeveralUsers));
    }

    /** Another thread may see an older value, as with {@link #limit}. */
    public int waiting() {
        return waiting;
    }

    /** Tells whether several users have recently had work here. Short waits then matter more than throughput. */
    public boolean isShared() {
        return scheduler.nowMillis() < sharedUntil;
    }

    public int limit() {
        return limit.current();
    }

    /** Fails with a {@link ProblemException} if the work is refused. It has not started then. */
    public <T> Future<T> run(Caller caller, Work work, long timeoutMillis, Function<Turn, Future<T>> call) {
        Turn turn = new Turn(caller, work, timeoutMillis);
        if (!lastUser.equals(turn.user) && !lastUser.equals(FairShare.NO_USER)) {
            sharedUntil = turn.arrivedAt + SHARED_MILLIS;
        }
        lastUser = turn.user;
        FairShare reserved = reservedPlaces.get(work.kind);
        if (reserved != null && reserved.tryTake(turn.user, 1)) {
            return Future.succeededFuture(turn).compose(call).andThen(done -> reserved.add(turn.user, -1));
        }
        return waiting == 0 && hasRoom() ? start(turn, call) : enqueue(turn).compose(now -> start(turn, call));
    }

    private <T> Future<T> start(Turn turn, Function<Turn, Future<T>> call) {
        turn.startedAt = scheduler.nowMillis();
        turn.isRunning = true;
        running.add(1);
        counted.add(turn);
        countedOperations += turn.operations;
        countedBytes += turn.work.bytes;
        return Future.succeededFuture(turn).compose(call).andThen(done -> {
            long tookMillis = scheduler.nowMillis() - turn.startedAt;
            // Work that ran into its deadline says nothing about the speed of the rest.
            if (turn.isRunning && tookMillis < (turn.deadline - turn.startedAt) * 9 / 10) {
                averageMillis += (Math.min(tookMillis, MAX_SAMPLE_MILLIS) - averageMillis) / SAMPLES;
            }
            turn.leave();
        });
    }

    private Future<Void> enqueue(Turn turn) {
        Flow flow = flows.computeIfAbsent(turn.name(), first -> new Flow());
        wakeLater();
        long bytes = placeBytes(turn.work);
        boolean floods = scheduler.nowMillis() < flow.floodEnd && flow.turns.size() >= MAX_WAITING_IN_FLOOD;
        if (floods || bytes > 0 && !places.tryTake(turn.name().text(), bytes)) {
            flow.floodEnd = scheduler.nowMillis() + FLOOD_MILLIS;
            // The share has counted its own refusal.
            return Future.failedFuture(
                    ProblemException.nodeOverloaded(floods ? places.limit().refuse() : LimitName.HTTP_QUEUE));
        }
        turn.dequeued = Promise.promise();
        flow.turns.add(turn);
        waiting++;
        // A flow gets no credit for the time in which it had no work.
        flow.charge(Math.max(0, baseline - flow.served));
        Scheduler.Cancellable expiry =
                scheduler.schedule(turn.latestStart() - turn.arrivedAt, () -> dequeue(flow, turn, false));
        return turn.caller.timeline().measure("queue", turn.dequeued.future()).andThen(done -> expiry.cancel());
    }

    /** One measure bounds both the number and the memory. {@link RequestMemory} limits the large bodies. */
    private long placeBytes(Work work) {
        long bytes = BYTES_PER_REQUEST + Math.min(work.heldBytes, KeyState.Content.LARGE_BYTES);
        return work.kind == Work.Kind.LONG_POLL
                ? 0
                : Math.max(bytes, places.limit().max() / Math.max(1, maxSize.waiting));
    }

    private void dequeue(Flow flow, Turn turn, boolean mayStart) {
        flow.turns.remove(turn);
        places.add(turn.name().text(), -placeBytes(turn.work));
        waiting--;
        flow.charge(mayStart ? weight(turn.operations, turn.work.bytes) : 0);
        if (mayStart) {
            turn.dequeued.complete();
        } else {
            turn.dequeued.fail(ProblemException.nodeOverloaded(running.refuse()));
        }
    }

    /** Returns the part of the capacity that this work takes. */
    private double weight(int operations, long bytes) {
        return (double) operations / limit.current() + (double) bytes / maxSize.runningBytes;
    }

    /** The last work may exceed the capacity. Otherwise heavy work would never fit. */
    private boolean hasRoom() {
        return weight(countedOperations, countedBytes) < 1 && running.hasRoom(1);
    }

    private void startWaiting() {
        // Every request ends here, so the usual case should not allocate the lambdas below.
        if (waiting == 0) {
            return;
        }
        loop.runWhile(() -> waiting > 0 && hasRoom(), () -> {
            Flow flow = nextFlows.first();
            Turn turn = flow.turns.iterator().next();
            baseline = flow.served;
            dequeue(flow, turn, scheduler.nowMillis() <= turn.latestStart() && turn.caller.isConnected());
        });
    }

    /** Starts work also while none finishes, and forgets the flows that have no work and are not ahead. */
    private void wakeLater() {
        if (!wakeScheduled && !flows.isEmpty()) {
            wakeScheduled = true;
            scheduler.schedule(WAKE_MILLIS, () -> {
                wakeScheduled = false;
                double stuckSince = scheduler.nowMillis() - Math.max(MIN_STUCK_MILLIS, STUCK_FACTOR * averageMillis);
                counted.stream()
                        .takeWhile(turn -> turn.startedAt <= stuckSince)
                        .toList()
                        .forEach(Turn::stopCounting);
                startWaiting();
                flows.values().removeIf(flow -> flow.turns.isEmpty() && (waiting == 0 || flow.served <= baseline));
                wakeLater();
            });
        }
    }
}
