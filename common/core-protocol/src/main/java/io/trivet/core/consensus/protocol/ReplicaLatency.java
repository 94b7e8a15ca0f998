package io.trivet.core.consensus.protocol;

import io.trivet.core.Scheduler;
import io.trivet.core.topology.RoundTrips;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Measures how slow the other replicas are at the moment, as seen by one lane. The lane's {@link TimeLimits} follow
 * this estimate. If all responses are slow, replacing leaders or resending requests would only add load.
 */
public final class ReplicaLatency {
    private static final long WINDOW_MILLIS = 1_000;
    private static final int MEAN_MULTIPLIER = 5;
    private static final long MAX_EXPECTED_MILLIS = 2_000;

    /** A slower response comes from a replica that was frozen, and says nothing about load. */
    private static final long MAX_SAMPLE_MILLIS = 4_000;

    /** A replica also counts as frozen if it is silent for this long, while another one keeps answering. */
    private static final long MAX_SILENCE_MILLIS = 1_000;

    private final Scheduler scheduler;
    private final Supplier<RoundTrips> roundTrips;
    private final Map<Integer, Responder> responders = new HashMap<>();
    private Window current = new Window(Long.MIN_VALUE / 2);
    private Window previous = current;
    private int slowestWorker;
    private long lastAnsweredRequestSentAt = Long.MIN_VALUE;
    private long lastWriteSentAt;
    private long writeWaitStart;
    private boolean awaitsWrite;

    private static final class Window {
        private final long start;
        private final LongSummaryStatistics all = new LongSummaryStatistics();
        private final Map<Integer, LongSummaryStatistics> byWorker = new HashMap<>();
        private long longestWriteWait;

        Window(long start) {
            this.start = start;
        }

        LongSummaryStatistics of(int worker) {
            return byWorker.computeIfAbsent(worker, first -> new LongSummaryStatistics());
        }
    }

    private static final class Responder {
        private long responses;
        private long answeredAt = Long.MIN_VALUE;
        private long resumedAt = Long.MIN_VALUE;
    }

    public ReplicaLatency(Scheduler scheduler, Supplier<RoundTrips> roundTrips) {
        this.scheduler = scheduler;
        this.roundTrips = roundTrips;
    }

    /** Call this when a request to another worker has been sent. */
    public <T> Future<T> measure(int worker, ReplicaRequest<?> request, Future<T> response) {
        long sentAt = scheduler.nowMillis();
        if (request instanceof ReplicaRequest.Write) {
            if (writeWaitMillis(sentAt) == 0) {
                writeWaitStart = sentAt;
            }
            awaitsWrite = true;
            lastWriteSentAt = sentAt;
        }
        return response.onSuccess(answer -> record(worker, request, sentAt));
    }

    private void record(int worker, ReplicaRequest<?> request, long sentAt) {
        long now = advance();
        Responder responder = responders.computeIfAbsent(worker, first -> new Responder());
        noteResponse(responder, sentAt, now);
        boolean wasFrozen = sentAt < responder.resumedAt || now - sentAt >= MAX_SAMPLE_MILLIS;
        if (request instanceof ReplicaRequest.Scan || wasFrozen) {
            return;
        }
        // Distance is not load.
        long millis = Math.max(0, now - sentAt - roundTrips.get().millisTo(worker));
        current.all.accept(millis);
        current.of(worker).accept(millis);
        slowestWorker = meanMillis(worker) >= meanMillis(slowestWorker) ? worker : slowestWorker;
        if (request instanceof ReplicaRequest.Write) {
            current.longestWriteWait = Math.max(current.longestWriteWait, writeWaitMillis(now));
            writeWaitStart = now;
            awaitsWrite &= sentAt < lastWriteSentAt;
        }
    }

    private void noteResponse(Responder responder, long sentAt, long now) {
        long silentSince = Math.max(sentAt, responder.answeredAt);
        if (lastAnsweredRequestSentAt >= silentSince + MAX_SILENCE_MILLIS) {
            responder.resumedAt = now;
        }
        responder.responses++;
        responder.answeredAt = now;
        lastAnsweredRequestSentAt = Math.max(lastAnsweredRequestSentAt, sentAt);
    }

    /** Returns a number that grows with each response of this worker. */
    public long responsesFrom(int worker) {
        return responders.containsKey(worker) ? responders.get(worker).responses : 0;
    }

    /** Returns the time within which a healthy replica responds at the current load. It is 0 on an idle cluster. */
    public long expectedMillis() {
        advance();
        long samples = current.all.getCount() + previous.all.getCount();
        return limitFor(current.all.getSum() + previous.all.getSum(), samples);
    }

    /** Like {@link #expectedMillis}, but only this worker counts. */
    public long expectedMillis(int worker) {
        advance();
        return limitFor(totalMillis(worker), samples(worker));
    }

    /** Like {@link #expectedMillis}, but the slowest worker counts only if no other worker has answered. */
    public long expectedWithoutSlowestMillis() {
        advance();
        long samples = current.all.getCount() + previous.all.getCount() - samples(slowestWorker);
        long millis = current.all.getSum() + previous.all.getSum() - totalMillis(slowestWorker);
        return samples > 0 ? limitFor(millis, samples) : expectedMillis();
    }

    private static long limitFor(long totalMillis, long samples) {
        return Math.min(MAX_EXPECTED_MILLIS, MEAN_MULTIPLIER * (totalMillis / Math.max(1, samples)));
    }

    private long meanMillis(int worker) {
        return totalMillis(worker) / Math.max(1, samples(worker));
    }

    private long totalMillis(int worker) {
        return current.of(worker).getSum() + previous.of(worker).getSum();
    }

    private long samples(int worker) {
        return current.of(worker).getCount() + previous.of(worker).getCount();
    }

    /**
     * Returns how long the lane's own database may take before it is worse than the others. When all disks become slow
     * at once, no response shows that yet. So the time counts too in which no other worker has confirmed any write.
     */
    public long expectedCommitMillis() {
        long waitMillis = Math.max(writeWaitMillis(advance()), current.longestWriteWait);
        long othersMillis = Math.max(waitMillis, previous.longestWriteWait)
                - roundTrips.get().longestMillis();
        long recentMillis = Math.max(
                expectedMillis(), Math.min(MAX_EXPECTED_MILLIS, RoundTrips.MAX_COMMITS_PER_WRITE * othersMillis));
        return Math.max(
                recentMillis,
                RoundTrips.MAX_COMMITS_PER_WRITE * roundTrips.get().commitMillis());
    }

    private long writeWaitMillis(long now) {
        return awaitsWrite && now - lastWriteSentAt < MAX_EXPECTED_MILLIS ? now - writeWaitStart : 0;
    }

    private long advance() {
        long now = scheduler.nowMillis();
        if (now - current.start >= WINDOW_MILLIS) {
            previous = now - current.start < 2 * WINDOW_MILLIS ? current : new Window(now);
            current = new Window(now);
        }
        return now;
    }
}
