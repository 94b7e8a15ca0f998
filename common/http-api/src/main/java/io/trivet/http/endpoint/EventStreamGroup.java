package io.trivet.http.endpoint;

import io.trivet.core.Scheduler;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.core.watch.WatchEvent;
import io.trivet.memory.MemoryBudget;
import io.trivet.memory.MemoryBudget.Priority;
import io.vertx.core.buffer.Buffer;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Shares memory and the event loop among all event streams on that loop. */
final class EventStreamGroup {
    /**
     * The streams get this part of their memory even if other work has filled the node's budget. Otherwise one such
     * moment would end every stream, although that frees almost nothing.
     */
    private static final int GUARANTEED_DIVISOR = 8;

    /** The overhead of one backlog entry, or of one part of a text. */
    private static final int ENTRY_BYTES = 24;

    /** Up to this many streams are written immediately. More are written in rounds, which combines their events. */
    private static final int MAX_DIRECT_STREAMS = 32;

    /** A pause is this many times as long as its round, so that streams leave most of the loop to requests. */
    private static final int PAUSE_FACTOR = 2;

    private static final long MAX_PAUSE_MILLIS = 200;
    private static final long SLICE_MILLIS = 5;

    private final Scheduler scheduler;
    private final MemoryBudget memory;

    /** A text that many streams share, or a buffer that many texts share, is counted only once. */
    private final Map<Object, Integer> referenceCounts = new IdentityHashMap<>();

    private final Map<EventStream, LimitRegistry> open = new LinkedHashMap<>();
    private final Set<EventStream> due = new LinkedHashSet<>();
    private boolean roundScheduled;

    EventStreamGroup(Scheduler scheduler, MemoryBudget memory) {
        this.scheduler = scheduler;
        this.memory = memory;
    }

    /** Returns the stream's own scope of limits, which ends with {@link #closed}. */
    LimitRegistry opened(EventStream stream) {
        return open.computeIfAbsent(stream, first -> memory.limits().newScope());
    }

    /** Sends keep-alive comments at this interval while the stream is open. */
    void keepAlive(EventStream stream, long millis) {
        scheduler.schedule(millis, () -> {
            if (stream.isWritable()) {
                stream.onEvent(new WatchEvent.KeepAlive());
            }
            if (open.containsKey(stream)) {
                keepAlive(stream, millis);
            }
        });
    }

    void closed(EventStream stream) {
        Optional.ofNullable(open.remove(stream)).ifPresent(LimitRegistry::close);
    }

    /** Disconnects blocked clients if memory is short. Returns false if the text still does not fit. */
    boolean makeRoomFor(EventText text) {
        if (!fits(text)) {
            memory.refuse(Priority.SMALL);
            open.keySet().stream().filter(EventStream::isBlocked).toList().forEach(EventStream::abort);
        }
        return fits(text);
    }

    private boolean fits(EventText text) {
        int bytes = referenceCounts.containsKey(text)
                ? 0
                : text.parts().stream()
                        .mapToInt(part -> ENTRY_BYTES + (referenceCounts.containsKey(part) ? 0 : part.length()))
                        .sum();
        return memory.used() + bytes <= memory.limit() / GUARANTEED_DIVISOR || memory.hasRoom(bytes, Priority.SMALL);
    }

    void hold(EventText text) {
        if (addReference(text)) {
            text.parts().forEach(this::hold);
        }
    }

    private void hold(Buffer bytes) {
        if (addReference(bytes)) {
            memory.reserve(bytes.length());
        }
    }

    void release(EventText text) {
        if (removeReference(text)) {
            text.parts().forEach(this::release);
        }
    }

    private void release(Buffer bytes) {
        if (removeReference(bytes)) {
            memory.release(bytes.length());
        }
    }

    /** Returns true for the first reference. */
    private boolean addReference(Object shared) {
        memory.reserve(ENTRY_BYTES);
        return referenceCounts.merge(shared, 1, Integer::sum) == 1;
    }

    /** Returns true for the last reference. */
    private boolean removeReference(Object shared) {
        memory.release(ENTRY_BYTES);
        return referenceCounts.computeIfPresent(shared, (same, count) -> count == 1 ? null : count - 1) == null;
    }

    void writeSoon(EventStream stream) {
        if (open.size() <= MAX_DIRECT_STREAMS) {
            stream.write();
            return;
        }
        due.add(stream);
        if (!roundScheduled) {
            roundScheduled = true;
            scheduler.runAtEndOfTurn(this::startRound);
        }
    }

    private void startRound() {
        roundScheduled = !due.isEmpty();
        if (roundScheduled) {
            List<EventStream> round = List.copyOf(due);
            due.clear();
            continueRound(round, 0, scheduler.nowMillis());
        }
    }

    /** Yields to other work every few milliseconds, and pauses before the next round. */
    private void continueRound(List<EventStream> round, int from, long startedAt) {
        long until = scheduler.nowMillis() + SLICE_MILLIS;
        int at = from;
        while (at < round.size() && scheduler.nowMillis() <= until) {
            round.get(at++).write();
        }
        int next = at;
        if (next < round.size()) {
            scheduler.schedule(1, () -> continueRound(round, next, startedAt));
        } else {
            long pauseMillis = PAUSE_FACTOR * (scheduler.nowMillis() - startedAt);
            scheduler.schedule(Math.min(MAX_PAUSE_MILLIS, pauseMillis), this::startRound);
        }
    }
}
