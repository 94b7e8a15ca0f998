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
 * Detects a session that Hazelcast considers connected but that can no longer receive or send. Every node publishes
 * heartbeats twice a second, so total silence means that this session's registrations are lost. Unanswered pings mean
 * that its own messages do not arrive.
 */
final class SessionHealth {
    /** Only nodes with a message this recent are pinged. A ping to a frozen node would prove nothing. */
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

    /** @param pingAddress the address at which the sender answers pings */
    void onMessage(String pingAddress, long now) {
        lastMessageAt = now;
        lastMessageByNode.put(pingAddress, now);
    }

    void onPingAnswered() {
        unansweredPings.set(0);
    }

    /** Picks a node if a ping is due, and counts the ping as unanswered. */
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
     * Finds a Hazelcast member whose heartbeats have not arrived for a long time. That node has probably missed this
     * session's subscription. It is reported again after each further timeout.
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

    /** Returns a reason to end the session, if there is one. Call this only while Hazelcast has other members. */
    Optional<String> findProblem(long now) {
        if (now - startedAt < timeouts.graceMillis()) {
            return Optional.empty();
        }
        if (now - lastMessageAt > timeouts.silenceMillis()) {
            return Optional.of("no message arrived from any other node for " + timeouts.silenceMillis() + " ms");
        }
        return unansweredPings.get() > timeouts.silenceMillis() / timeouts.pingIntervalMillis()
                ? Optional.of("no answer arrived to the last " + unansweredPings.get() + " pings")
                : Optional.empty();
    }
}
