package io.trivet.transport.cluster;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Whether a session hears the others, and they it. Every process publishes something twice a second, so silence from
 * all of them while Hazelcast counts them as members means that our registrations are lost; questions that nobody
 * answers mean that we are not heard.
 */
final class SessionHealth {
    /** Whoever was heard within this time is asked: a frozen peer would prove nothing. */
    private static final long RECENT_MILLIS = 2_000;

    private final ClusterTimeouts timeouts;
    private final long startedAt;
    private final Map<String, Long> lastMessageByNode = new ConcurrentHashMap<>();
    private final Map<String, Long> missingSince = new HashMap<>();
    private final AtomicInteger unansweredPings = new AtomicInteger();
    private volatile long lastMessageAt;
    private volatile long lastPingAt;

    SessionHealth(ClusterTimeouts timeouts, long startedAt) {
        this.timeouts = timeouts;
        this.startedAt = startedAt;
        this.lastMessageAt = startedAt;
        this.lastPingAt = startedAt;
    }

    void onMessage(long now) {
        lastMessageAt = now;
    }

    /** @param pingAddress where to ask that one back */
    void onMessage(String pingAddress, long now) {
        lastMessageAt = now;
        lastMessageByNode.put(pingAddress, now);
    }

    void onPingAnswered() {
        unansweredPings.set(0);
    }

    /** Somebody to ask, if it is time to. The question counts as not answered until it is. */
    Optional<String> nextPingTarget(long now) {
        if (now - lastPingAt < timeouts.pingIntervalMillis()) {
            return Optional.empty();
        }
        lastPingAt = now;
        lastMessageByNode.values().removeIf(at -> now - at > RECENT_MILLIS);
        List<String> targets = List.copyOf(lastMessageByNode.keySet());
        if (targets.isEmpty()) {
            return Optional.empty();
        }
        unansweredPings.incrementAndGet();
        return Optional.of(targets.get(ThreadLocalRandom.current().nextInt(targets.size())));
    }

    /**
     * Which of these sessions, all of members, has been there for long without a word. It is named again after as long.
     * Others may be heard: it has not been told that this one listens, and will not be by itself.
     */
    Optional<String> findMissingSession(Set<String> sessions, long now) {
        missingSince.keySet().retainAll(sessions);
        for (String session : sessions) {
            if (hasRecentMessage(session, now)) {
                missingSince.remove(session);
            } else if (now - missingSince.computeIfAbsent(session, first -> now) > timeouts.missingNodeMillis()) {
                missingSince.put(session, now);
                return Optional.of(session);
            }
        }
        return Optional.empty();
    }

    private boolean hasRecentMessage(String session, long now) {
        return lastMessageByNode.entrySet().stream()
                .anyMatch(entry -> now - entry.getValue() <= RECENT_MILLIS
                        && entry.getKey().contains("." + session + "."));
    }

    /** What is wrong, if something is. Only to be asked when Hazelcast says that there are others. */
    Optional<String> findProblem(long now) {
        if (now - startedAt < timeouts.graceMillis()) {
            return Optional.empty();
        }
        if (now - lastMessageAt > timeouts.silenceMillis()) {
            return Optional.of(
                    "deaf: there are others, but nothing was heard of them for " + timeouts.silenceMillis() + " ms");
        }
        return unansweredPings.get() > timeouts.silenceMillis() / timeouts.pingIntervalMillis()
                ? Optional.of(
                        "mute: others are heard, but " + unansweredPings.get() + " questions in a row stayed open")
                : Optional.empty();
    }
}
