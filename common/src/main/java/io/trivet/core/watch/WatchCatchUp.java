package io.trivet.core.watch;

import io.trivet.core.Scheduler;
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
 * Asks the leaders what those have missed who came with an id: a few questions at a time, for all may come at once, and
 * for each only while it has room.
 */
final class WatchCatchUp {
    private static final int MAX_OPEN_POLLS = 16;
    /** Partitions in a question. Some have 256 KiB to tell, and what finds no room was fetched in vain. */
    private static final int MAX_PARTITIONS_PER_POLL = 16;

    private static final long TIMEOUT_MILLIS = 3_000;

    private final ChangeSource source;
    private final ChangePoller poller;
    private final Scheduler scheduler;
    private final Set<WatchSession> waiting = new LinkedHashSet<>();
    /** Partitions of which nothing could be told. Nobody asks for them again before the hub goes on. */
    private final Set<Integer> deferredPartitions = new HashSet<>();

    private int openPolls;

    WatchCatchUp(ChangeSource source, ChangePoller poller, Scheduler scheduler) {
        this.source = source;
        this.poller = poller;
        this.scheduler = scheduler;
    }

    /** In turns: who cannot catch up for a while must keep nobody else from it. */
    void onTick(List<WatchSession> sessions) {
        deferredPartitions.clear();
        sessions.stream().filter(WatchSession::mustCatchUp).forEach(waiting::add);
        startPolls();
    }

    /** Who has no room is looked at again when the hub goes on. */
    private void startPolls() {
        while (openPolls < MAX_OPEN_POLLS && !waiting.isEmpty()) {
            WatchSession session = waiting.iterator().next();
            waiting.remove(session);
            if (session.mustCatchUp() && session.isWritable()) {
                poll(session);
            }
        }
    }

    /**
     * One lane at a time, or the nearest would always answer first and take the room. One that does not answer holds up
     * no other for longer than until the hub goes on. Only of partitions that all are told of already: what comes after
     * the answer comes that way.
     */
    private void poll(WatchSession session) {
        Map<String, List<PartitionPosition>> byLane = new LinkedHashMap<>();
        for (PartitionPosition from : session.behind().toAsk()) {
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
        openPolls++;
        session.behind().asks(positions);
        source.poll(address, new ChangePoll(positions, session.filter().includeValues(), 0), TIMEOUT_MILLIS)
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

    /** Who was told nothing would be told nothing now either, and waits until the hub goes on. */
    private void onPollFinished(WatchSession session, List<PartitionPosition> positions) {
        openPolls--;
        if (session.behind().wasAnswered(positions)) {
            waiting.add(session);
        }
        // Not from here: an answer may be there as soon as it is asked for, and the next one within it.
        scheduler.runAtEndOfTurn(this::startPolls);
    }
}
