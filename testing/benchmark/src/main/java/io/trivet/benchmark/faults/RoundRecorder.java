package io.trivet.benchmark.faults;

import io.trivet.benchmark.faults.FaultRound.Times;
import io.trivet.benchmark.faults.FaultTarget.EntryPoint;
import io.trivet.benchmark.faults.FaultTarget.Fault;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Records the events of one round while it runs. All times come from {@link System#nanoTime}. Thread-safe. */
final class RoundRecorder {
    /** A node that was just resumed may report that it is ready before it has noticed its pause. */
    private static final long STABLE_READY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long NOT_YET = Long.MAX_VALUE;

    private final long origin;
    private final Map<String, ClientEvents> clients = new LinkedHashMap<>();
    private final Map<EntryPoint, Long> readySince = new HashMap<>();
    private final List<TimeSpan> stalls = new ArrayList<>();
    private final List<TimeSpan> slowDisk = new ArrayList<>();
    private long injected = NOT_YET;
    private long repaired = NOT_YET;

    /** @param entryPoints the entry point of each client, in display order */
    RoundRecorder(long origin, Map<String, EntryPoint> entryPoints) {
        this.origin = origin;
        entryPoints.forEach((client, entryPoint) -> clients.put(client, new ClientEvents(entryPoint)));
    }

    long origin() {
        return origin;
    }

    synchronized void succeeded(String client, long now) {
        clients.get(client).successes.add(now);
    }

    synchronized void violated(String client, long now) {
        clients.get(client).violations.add(now);
    }

    synchronized void stalled(long from, long until) {
        stalls.add(new TimeSpan(from, until));
    }

    synchronized void slowDisk(long from, long until) {
        slowDisk.add(new TimeSpan(from, until));
    }

    synchronized void faultInjected(Fault fault, long now) {
        injected = now;
        fault.offline().forEach(entryPoint -> markOffline(entryPoint, now));
    }

    synchronized void repairStarted(long now) {
        repaired = now;
    }

    synchronized boolean hasRepairStarted() {
        return repaired != NOT_YET;
    }

    synchronized void readinessChecked(EntryPoint entryPoint, boolean ready, long now) {
        if (!ready) {
            readySince.remove(entryPoint);
        } else if (now - readySince.computeIfAbsent(entryPoint, first -> now) >= STABLE_READY_NANOS) {
            markOnline(entryPoint, now);
        }
    }

    synchronized void markOffline(EntryPoint entryPoint, long now) {
        clientsOf(entryPoint).forEach(events -> events.offlineSince = Math.min(events.offlineSince, now));
    }

    synchronized void markOnline(EntryPoint entryPoint, long now) {
        clientsOf(entryPoint).forEach(events -> events.markOnline(now));
    }

    private Stream<ClientEvents> clientsOf(EntryPoint entryPoint) {
        return clients.values().stream().filter(events -> events.entryPoint.equals(entryPoint));
    }

    synchronized List<ClientTimeline> timelines() {
        return clients.entrySet().stream()
                .map(entry -> entry.getValue().toTimeline(entry.getKey(), origin))
                .toList();
    }

    synchronized FaultRound snapshot(Fault fault, long now) {
        Times times = new Times(origin, Math.min(injected, now), Math.min(repaired, now), now);
        return new FaultRound(
                fault.description(), fault.kind(), times, timelines(), List.copyOf(stalls), List.copyOf(slowDisk));
    }

    private static final class ClientEvents {
        private final EntryPoint entryPoint;
        private final List<Long> successes = new ArrayList<>();
        private final List<Long> violations = new ArrayList<>();
        private final List<TimeSpan> offline = new ArrayList<>();
        private long offlineSince = NOT_YET;

        ClientEvents(EntryPoint entryPoint) {
            this.entryPoint = entryPoint;
        }

        void markOnline(long now) {
            if (offlineSince < now) {
                offline.add(new TimeSpan(offlineSince, now));
            }
            offlineSince = NOT_YET;
        }

        ClientTimeline toTimeline(String client, long origin) {
            List<TimeSpan> spans = new ArrayList<>(offline);
            if (offlineSince != NOT_YET) {
                spans.add(new TimeSpan(offlineSince, NOT_YET));
            }
            return new ClientTimeline(client, origin, List.copyOf(successes), List.copyOf(violations), spans);
        }
    }
}
