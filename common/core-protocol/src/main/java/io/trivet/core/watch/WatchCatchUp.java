package io.trivet.core.watch;

import io.trivet.core.Scheduler;
import io.trivet.core.limit.Limit;
import io.trivet.core.limit.LimitName;
import io.trivet.core.watch.ChangeBatch.PartitionChanges;
import io.trivet.core.watch.ChangePoll.PartitionPosition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Fetches the changes that watchers have missed. Only a few polls run at a time, because all watchers may
 * reconnect at once.
 */
final class WatchCatchUp {
    private static final int MAX_OPEN_POLLS = 16;
    /** A partition can return 256 KiB, and changes that the watcher cannot take are fetched in vain. */
    private static final int MAX_PARTITIONS_PER_POLL = 16;

    private static final long TIMEOUT_MILLIS = 3_000;

    private final WatchFeedClient source;
    private final ChangePoller poller;
    private final Scheduler scheduler;
    private final Set<WatchSession> waiting = new LinkedHashSet<>();
    /** Partitions whose last poll returned nothing. They are not polled again before the next tick. */
    private final Set<Integer> deferredPartitions = new HashSet<>();

    private final Limit openPolls;

    WatchCatchUp(WatchFeedClient source, ChangePoller poller, Scheduler scheduler) {
        this.source = source;
        this.openPolls = source.limits().open(LimitName.WATCH_CATCH_UPS, MAX_OPEN_POLLS);
        this.poller = poller;
        this.scheduler = scheduler;
    }

    /** Queues the sessions that are behind. They take turns, so that a stuck session cannot block the others. */
    void onTick(List<WatchSession> sessions) {
        deferredPartitions.clear();
        sessions.stream().filter(WatchSession::mustCatchUp).forEach(waiting::add);
        startPolls();
    }

    /** Skips sessions that are not writable. The next tick queues them again. */
    private void startPolls() {
        while (openPolls.hasRoom(1) && !waiting.isEmpty()) {
            WatchSession session = waiting.iterator().next();
            waiting.remove(session);
            if (session.mustCatchUp() && session.isWritable()) {
                poll(session);
            }
        }
        if (!waiting.isEmpty()) {
            openPolls.refuse();
        }
    }

    /**
     * Polls one lane for the session. With parallel polls, the nearest lane would always fill the watcher's buffer. An
     * unresponsive lane delays the others by one tick at most.
     *
     * <p>A partition is polled only once the live stream covers it, because the live stream delivers all later changes.
     */
    private void poll(WatchSession session) {
        Map<String, List<PartitionPosition>> byLane = new LinkedHashMap<>();
        for (PartitionPosition from : session.positionsToPoll()) {
            Optional<WatchPosition> live = poller.position(from.partition());
            if (live.filter(from.position()::equals).isPresent()) {
                session.markCaughtUp(from.partition(), from.position());
            } else if (live.isPresent() && !deferredPartitions.contains(from.partition())) {
                source.leaderAddress(from.partition())
                        .ifPresent(address -> byLane.computeIfAbsent(address, first -> new ArrayList<>())
                                .add(from));
            }
        }
        byLane.entrySet().stream().findFirst().ifPresent(lane -> poll(session, lane.getKey(), lane.getValue()));
    }

    private void poll(WatchSession session, String address, List<PartitionPosition> all) {
        List<PartitionPosition> positions =
                all.stream().limit(MAX_PARTITIONS_PER_POLL).toList();
        openPolls.add(1);
        session.startPoll(positions);
        PrefixSet keys = new PrefixSet(List.of(session.filter().prefix()));
        ChangePoll poll = new ChangePoll(positions, session.filter().includeValues(), 0, Optional.empty(), keys);
        source.poll(address, poll, TIMEOUT_MILLIS)
                .onSuccess(batch -> deliver(session, positions, batch.partitions()))
                .onComplete(response -> onPollFinished(session, positions));
    }

    private void deliver(WatchSession session, List<PartitionPosition> positions, List<PartitionChanges> partitions) {
        if (partitions.isEmpty()) {
            positions.forEach(from -> deferredPartitions.add(from.partition()));
        }
        partitions.forEach(changes ->
                poller.position(changes.partition()).ifPresent(live -> session.onMissedChanges(changes, live)));
    }

    /** A session that made no progress waits for the next tick. */
    private void onPollFinished(WatchSession session, List<PartitionPosition> positions) {
        openPolls.release(1);
        if (session.finishPoll(positions)) {
            waiting.add(session);
        }
        // A poll can complete synchronously, so a direct call could recurse deeply.
        scheduler.runAtEndOfTurn(this::startPolls);
    }
}
