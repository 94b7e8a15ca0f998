package io.trivet.membership;

import io.trivet.core.Scheduler;
import io.trivet.core.topology.WorkerSet;
import io.trivet.transport.message.Heartbeat;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds workers that answer, but much more slowly than the others, for example because they lose packets or lack CPU.
 *
 * <p>Each worker pings a few neighbours. One delayed ping raises an alarm, during which each worker pings all others,
 * and names in its heartbeat those that were often late. A worker counts as slow only if most other workers name it. So
 * one bad link blames nobody, and neither does a slow cluster. The neighbours alone could not judge, because they may
 * be slow too, or share a bad link.
 */
final class SlowWorkerDetector {
    private static final Logger LOG = LoggerFactory.getLogger(SlowWorkerDetector.class);

    /** The pauses alternate. With only one, each ping could reach a starved worker just when that worker runs. */
    private static final List<Long> ROUND_MILLIS = List.of(460L, 540L);

    private static final long ALERT_ROUND_MILLIS = 100;
    private static final int NEIGHBOURS = 6;
    private static final long ALARM_MILLIS = 10_000;
    private static final long COUNT_MILLIS = 250;

    /** Counting more often makes up for the time that it takes to raise the alarm. */
    private static final long ALARM_COUNT_MILLIS = 100;

    /** A ping is late if it takes this much longer than a multiple of the round's median. TCP resends after 200 ms. */
    private static final long LATE_MILLIS = 150;

    private static final int MEDIAN_FACTOR = 5;

    /** A ping with this delay may have met only the end of a stop. A prompt repeat measures the whole next stop. */
    private static final long SUSPICIOUS_MILLIS = 10;

    private static final long REPEAT_MILLIS = 10;

    /** A busy machine also causes such delays, so they count as late only in an unbroken series. */
    private static final long STOP_MILLIS = 100;

    private static final int STOPS_IN_SERIES = 3;

    /** One pause causes at most three late pings, because a round waits this long, and silent workers get no ping. */
    private static final long MAX_WAIT_MILLIS = 750;

    /** A worker that is silent for this long is paused or cut off. Its earlier late pings have that one cause. */
    private static final long OUTAGE_MILLIS = 3_500;

    private static final int LATE_PINGS = 4;
    private static final long WINDOW_MILLIS = 5_000;

    /** A new process is slow until Java has compiled its code, and its distance is not measured yet. */
    static final long WARM_UP_MILLIS = 30_000;

    static final long FIRST_CALM_MILLIS = 10_000;
    private static final long MAX_CALM_MILLIS = 600_000;

    /** The slow worker itself gets heartbeats late, and must not forget the verdict meanwhile. */
    private static final long MAX_HEARTBEAT_AGE_MILLIS = 10_000;

    private final NodeList nodeList;
    private final Scheduler scheduler;
    private final Function<NodeInfo, Future<?>> ping;
    private final Runnable publishAlarm;
    private final Supplier<Optional<Heartbeat>> ownHeartbeat;
    private final Map<String, History> bySession = new HashMap<>();
    private int rounds;
    private long alarmUntil = Long.MIN_VALUE;
    private Promise<Void> pause = Promise.promise();

    /** The late pings of one worker. Its calm time doubles with each relapse. */
    private static final class History {
        private final Deque<Long> lateAt = new ArrayDeque<>();
        private long slowUntil = Long.MIN_VALUE / 2;
        private long calmMillis;
        private int stops;

        void record(long excessMillis, long now) {
            stops = excessMillis > STOP_MILLIS ? stops + 1 : 0;
            lateAt.removeIf(at -> now - at > WINDOW_MILLIS);
            if (excessMillis <= LATE_MILLIS && stops < STOPS_IN_SERIES) {
                return;
            }
            lateAt.add(now);
            if (now < slowUntil && lateAt.size() > 1) {
                slowUntil = now + calmMillis;
            } else if (lateAt.size() >= LATE_PINGS) {
                boolean relapse = now - slowUntil < MAX_CALM_MILLIS;
                calmMillis = relapse ? Math.min(MAX_CALM_MILLIS, 2 * calmMillis) : FIRST_CALM_MILLIS;
                slowUntil = now + calmMillis;
            }
        }
    }

    SlowWorkerDetector(
            NodeList nodeList,
            Scheduler scheduler,
            Function<NodeInfo, Future<?>> ping,
            Runnable publishAlarm,
            Supplier<Optional<Heartbeat>> ownHeartbeat) {
        this.nodeList = nodeList;
        this.scheduler = scheduler;
        this.ping = ping;
        this.publishAlarm = publishAlarm;
        this.ownHeartbeat = ownHeartbeat;
    }

    void start() {
        pingRound(false);
        countVotes();
    }

    /** Starts the next round at once. */
    void onAlarm() {
        alarmUntil = scheduler.nowMillis() + ALARM_MILLIS;
        pause.tryComplete();
    }

    private boolean isAlarmed() {
        return scheduler.nowMillis() < alarmUntil;
    }

    private void pingRound(boolean isRepeat) {
        List<NodeInfo> others = workersToPing();
        List<Future<Long>> delays = others.stream().map(this::measureDelay).toList();
        Future.all(delays).onSuccess(measured -> {
            long worstMillis = record(others, measured.list());
            boolean repeat = worstMillis > (isRepeat ? STOP_MILLIS : SUSPICIOUS_MILLIS);
            pause = Promise.promise();
            pause.future().onSuccess(ended -> pingRound(repeat));
            scheduler.schedule(repeat ? REPEAT_MILLIS : nextPauseMillis(others), pause::tryComplete);
        });
    }

    private long nextPauseMillis(List<NodeInfo> pinged) {
        boolean undecided =
                pinged.stream().anyMatch(node -> !history(node).lateAt.isEmpty() && !findsSlow(node));
        return undecided ? ALERT_ROUND_MILLIS : ROUND_MILLIS.get(Math.floorMod(rounds++, ROUND_MILLIS.size()));
    }

    /** Only workers judge. */
    private List<NodeInfo> workersToPing() {
        return ownHeartbeat.get().stream()
                .filter(own -> own.node().number().isPresent())
                .flatMap(own -> workers().stream()
                        .filter(node -> !node.session().equals(own.node().session()))
                        .sorted(inRingAfter(own.node().session())))
                .filter(node -> !nodeList.isSilent(node))
                .limit(isAlarmed() ? Long.MAX_VALUE : NEIGHBOURS)
                .toList();
    }

    /** In a ring, every worker is the neighbour of equally many others. */
    private static Comparator<NodeInfo> inRingAfter(String session) {
        return Comparator.comparing((NodeInfo node) -> node.session().compareTo(session) < 0)
                .thenComparing(NodeInfo::session);
    }

    private Future<Long> measureDelay(NodeInfo node) {
        long distanceMillis = nodeList.roundTrips().millisTo(numberOf(node));
        long dueAt = scheduler.nowMillis() + distanceMillis;
        Future<?> answer = ping.apply(node);
        scheduler.schedule(distanceMillis + STOP_MILLIS, () -> raiseAlarmUnless(answer.succeeded()));
        return Future.any(answer, scheduler.delay(distanceMillis + MAX_WAIT_MILLIS))
                .map(ended -> Math.max(0, scheduler.nowMillis() - dueAt));
    }

    /** An alarm goes to every node, so it is renewed only after half of its time. */
    private void raiseAlarmUnless(boolean isAnswered) {
        if (!isAnswered && scheduler.nowMillis() + ALARM_MILLIS / 2 > alarmUntil) {
            onAlarm();
            publishAlarm.run();
        }
    }

    /** Returns by how much the slowest ping has exceeded the multiple of the median. */
    private long record(List<NodeInfo> pinged, List<Long> delays) {
        long now = scheduler.nowMillis();
        List<Long> sorted = delays.stream().sorted().toList();
        long worstMillis = 0;
        for (int i = 0; i < pinged.size(); i++) {
            NodeInfo node = pinged.get(i);
            if (now - node.firstSeenMillis() > WARM_UP_MILLIS) {
                long excessMillis = delays.get(i) - MEDIAN_FACTOR * sorted.get((sorted.size() - 1) / 2);
                history(node).record(excessMillis, now);
                worstMillis = Math.max(worstMillis, excessMillis);
            }
        }
        workers().stream()
                .filter(node -> nodeList.heartbeatAgeMillis(node) > OUTAGE_MILLIS)
                .forEach(node -> history(node).lateAt.clear());
        bySession
                .keySet()
                .removeIf(session -> nodeList.snapshot().bySession(session).isEmpty());
        return worstMillis;
    }

    private void countVotes() {
        scheduler.schedule(isAlarmed() ? ALARM_COUNT_MILLIS : COUNT_MILLIS, this::countVotes);
        List<NodeInfo> workers = workers();
        WorkerSet foundSlow = WorkerSet.empty();
        WorkerSet slow = WorkerSet.empty();
        for (NodeInfo node : workers) {
            int number = numberOf(node);
            long votes = workers.stream()
                    .filter(other -> other.heartbeat().partitions().foundSlow().contains(number))
                    .count();
            boolean isSlow = votes > Math.max(1, (workers.size() - 1) / 2);
            if (isSlow && !nodeList.isSlow(number)) {
                LOG.warn(
                        "{} answers much more slowly than the other workers, so they take over its partitions."
                                + " Check its network and its CPU.",
                        node.name());
            } else if (!isSlow && nodeList.isSlow(number)) {
                LOG.info("{} no longer counts as slow, and may lead again", node.name());
            }
            foundSlow = findsSlow(node) ? foundSlow.with(number) : foundSlow;
            slow = isSlow ? slow.with(number) : slow;
        }
        nodeList.setSlowWorkers(foundSlow, slow);
    }

    private boolean findsSlow(NodeInfo node) {
        return scheduler.nowMillis() < history(node).slowUntil;
    }

    private History history(NodeInfo node) {
        return bySession.computeIfAbsent(node.session(), first -> new History());
    }

    private List<NodeInfo> workers() {
        return nodeList.snapshot().nodes().stream()
                .filter(node -> node.heartbeat().node().number().isPresent())
                .filter(node -> nodeList.heartbeatAgeMillis(node) <= MAX_HEARTBEAT_AGE_MILLIS)
                .toList();
    }

    private static int numberOf(NodeInfo worker) {
        return worker.heartbeat().node().number().orElseThrow();
    }
}
