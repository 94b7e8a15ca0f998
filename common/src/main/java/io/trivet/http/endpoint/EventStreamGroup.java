package io.trivet.http.endpoint;

import io.trivet.core.Scheduler;
import io.trivet.memory.MemoryBudget;
import io.trivet.memory.MemoryBudget.Priority;
import io.vertx.core.buffer.Buffer;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Shares memory and the event loop among all event streams of a node. */
final class EventStreamGroup {
    private static final int CLIENT_MEMORY_DIVISOR = 4;

    /** One entry in the backlog of one stream. */
    private static final int ENTRY_BYTES = 24;

    /** Up to this many streams are written at once. More are written in rounds, several events in one write. */
    private static final int MAX_DIRECT_STREAMS = 32;

    private static final int STREAMS_PER_PAUSE_MILLI = 2;
    private static final long MAX_PAUSE_MILLIS = 200;
    private static final long SLICE_MILLIS = 5;

    private final Scheduler timing;
    private final MemoryBudget memory;

    /** Many streams wait for the same text, which takes memory only once. */
    private final Map<Buffer, Integer> referenceCounts = new IdentityHashMap<>();

    private final Set<EventStream> open = new LinkedHashSet<>();
    private final Set<EventStream> due = new LinkedHashSet<>();
    private boolean roundScheduled;

    EventStreamGroup(Scheduler timing, MemoryBudget clients) {
        this.timing = timing;
        this.memory = clients.part(clients.limit() / CLIENT_MEMORY_DIVISOR);
    }

    void opened(EventStream stream) {
        open.add(stream);
    }

    void closed(EventStream stream) {
        open.remove(stream);
    }

    /** If memory is short, the clients that do not read are disconnected. Returns false if that does not help. */
    boolean makeRoomFor(Buffer text) {
        if (!fits(text)) {
            open.stream().filter(EventStream::isBlocked).toList().forEach(EventStream::abort);
        }
        return fits(text);
    }

    private boolean fits(Buffer text) {
        return memory.hasRoom(referenceCounts.containsKey(text) ? 0 : text.length(), Priority.SMALL);
    }

    boolean isOverLimit() {
        return memory.used() > memory.limit();
    }

    void hold(Buffer text) {
        memory.reserve(ENTRY_BYTES + (referenceCounts.merge(text, 1, Integer::sum) == 1 ? text.length() : 0));
    }

    void release(Buffer text) {
        boolean last = referenceCounts.computeIfPresent(text, (same, count) -> count == 1 ? null : count - 1) == null;
        memory.release(ENTRY_BYTES + (last ? text.length() : 0));
    }

    void writeSoon(EventStream stream) {
        if (open.size() <= MAX_DIRECT_STREAMS) {
            stream.write();
            return;
        }
        due.add(stream);
        if (!roundScheduled) {
            roundScheduled = true;
            timing.runAtEndOfTurn(this::startRound);
        }
    }

    private void startRound() {
        roundScheduled = !due.isEmpty();
        if (roundScheduled) {
            List<EventStream> round = List.copyOf(due);
            due.clear();
            continueRound(round, 0);
        }
    }

    /** A round gives way to other work every few milliseconds, and rests at its end. */
    private void continueRound(List<EventStream> round, int from) {
        long until = timing.nowMillis() + SLICE_MILLIS;
        int at = from;
        while (at < round.size() && timing.nowMillis() <= until) {
            round.get(at++).write();
        }
        int next = at;
        if (next < round.size()) {
            timing.schedule(1, () -> continueRound(round, next));
        } else {
            timing.schedule(Math.min(MAX_PAUSE_MILLIS, round.size() / STREAMS_PER_PAUSE_MILLI), this::startRound);
        }
    }
}
