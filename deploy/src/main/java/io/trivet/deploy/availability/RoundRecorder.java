package io.trivet.deploy.availability;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Notes what clients get, and when; safe for many threads. Times are in nanoseconds. */
final class RoundRecorder {
    private final long origin;
    private final Map<String, Notes> clients = new LinkedHashMap<>();
    private final List<TimeSpan> stalls = new ArrayList<>();
    private final List<TimeSpan> slowDisk = new ArrayList<>();

    /** @param clients by their names, in the order in which they are shown */
    RoundRecorder(long origin, Map<String, FaultTarget.EntryPoint> clients) {
        this.origin = origin;
        clients.forEach((name, at) -> this.clients.put(name, new Notes(at)));
    }

    private static final class Notes {
        private final FaultTarget.EntryPoint at;
        private final List<Long> successes = new ArrayList<>();
        private final List<Long> violations = new ArrayList<>();
        private final List<TimeSpan> away = new ArrayList<>();
        private long gone = Long.MAX_VALUE;

        Notes(FaultTarget.EntryPoint at) {
            this.at = at;
        }

        void markOnline(long now) {
            if (gone < now) {
                away.add(new TimeSpan(gone, now));
            }
            gone = Long.MAX_VALUE;
        }

        /** One that is away stays so. */
        List<TimeSpan> awayUntilNow() {
            Stream<TimeSpan> open =
                    gone == Long.MAX_VALUE ? Stream.empty() : Stream.of(new TimeSpan(gone, Long.MAX_VALUE));
            return Stream.concat(away.stream(), open).toList();
        }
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

    /** Whoever asks there is not to expect anything from now on. */
    synchronized void markOffline(FaultTarget.EntryPoint at, long now) {
        of(at).forEach(notes -> notes.gone = Math.min(notes.gone, now));
    }

    synchronized void markOnline(FaultTarget.EntryPoint at, long now) {
        of(at).forEach(notes -> notes.markOnline(now));
    }

    private Stream<Notes> of(FaultTarget.EntryPoint at) {
        return clients.values().stream().filter(notes -> notes.at.equals(at));
    }

    synchronized List<ClientTimeline> timelines() {
        return clients.entrySet().stream()
                .map(entry -> track(entry.getKey(), entry.getValue()))
                .toList();
    }

    private ClientTimeline track(String client, Notes notes) {
        return new ClientTimeline(
                client,
                notes.at,
                origin,
                List.copyOf(notes.successes),
                List.copyOf(notes.violations),
                notes.awayUntilNow());
    }

    synchronized List<TimeSpan> stalls() {
        return List.copyOf(stalls);
    }

    synchronized List<TimeSpan> slowDisk() {
        return List.copyOf(slowDisk);
    }
}
