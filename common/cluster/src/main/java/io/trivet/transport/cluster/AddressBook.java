package io.trivet.transport.cluster;

import io.trivet.settings.HostPort;
import io.trivet.transport.message.BusGreeting;
import io.trivet.transport.message.EventBusAddresses;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Remembers where the event bus of each session listens, also after Hazelcast has evicted that session. Use it only on
 * the event loop of the event bus.
 *
 * <p>A session is <em>present</em> while Hazelcast lists it or its greetings arrive. Other sessions get no published
 * message but the {@link BusGreeting}, because a node of another cluster may have taken their port.
 */
final class AddressBook {
    static final int MAX_SESSIONS = 1_000;
    static final long PRESENT_MILLIS = 3_000;

    private final LongSupplier clock;
    private final Map<String, Entry> bySession = new HashMap<>();
    private final Map<String, HostPort> seeds = new HashMap<>();
    private Runnable onChange = () -> {};
    private volatile long splitMillis;

    private static final class Entry {
        private final HostPort bus;
        private long seenAt;
        private long listedAt;
        private boolean present;

        Entry(HostPort bus) {
            this.bus = bus;
        }
    }

    AddressBook(LongSupplier clock) {
        this.clock = clock;
    }

    /** The listener runs whenever {@link #receiversOf} may have another result. */
    void onChange(Runnable listener) {
        onChange = listener;
    }

    /** A session never moves, so only its first address counts. */
    void add(String session, HostPort bus) {
        if (bySession.size() < MAX_SESSIONS) {
            bySession.putIfAbsent(session, new Entry(bus));
        }
        Optional.ofNullable(bySession.get(session)).ifPresent(this::markPresent);
    }

    /** These ports get only greetings. Their sessions are unknown, so each address stands in for a session id. */
    void setSeeds(List<HostPort> buses) {
        if (!Set.copyOf(buses).equals(Set.copyOf(seeds.values()))) {
            seeds.clear();
            buses.forEach(bus -> seeds.put(bus.toString(), bus));
            onChange.run();
        }
    }

    /** Hazelcast introduces new nodes. A greeting alone does so only if both nodes have the same cluster id. */
    boolean admit(BusGreeting greeting, Optional<UUID> ownCluster) {
        boolean sameCluster = ownCluster.isPresent() && ownCluster.equals(greeting.cluster());
        if (!sameCluster && !bySession.containsKey(greeting.session())) {
            return false;
        }
        add(greeting.session(), greeting.bus());
        return true;
    }

    private void markPresent(Entry entry) {
        entry.seenAt = clock.getAsLong();
        if (!entry.present) {
            entry.present = true;
            entry.listedAt = entry.seenAt;
            onChange.run();
        }
    }

    /**
     * @param listed the sessions that Hazelcast lists now
     * @param mayReturn tells which of the absent sessions to remember
     */
    void update(Set<String> listed, Predicate<String> mayReturn) {
        long now = clock.getAsLong();
        bySession.forEach((session, entry) -> {
            if (listed.contains(session)) {
                markPresent(entry);
                entry.listedAt = now;
            } else if (entry.present && now - entry.seenAt > PRESENT_MILLIS) {
                entry.present = false;
                onChange.run();
            }
        });
        if (bySession.entrySet().removeIf(each -> !each.getValue().present && !mayReturn.test(each.getKey()))) {
            onChange.run();
        }
        splitMillis = bySession.values().stream()
                .filter(entry -> entry.present)
                .mapToLong(entry -> entry.seenAt - entry.listedAt)
                .reduce(0, Math::max);
    }

    /** Returns how long some node has been reachable without being listed by Hazelcast. Any thread may call this. */
    long splitMillis() {
        return splitMillis;
    }

    Optional<HostPort> busOf(String session) {
        return Optional.ofNullable(bySession.get(session))
                .map(entry -> entry.bus)
                .or(() -> Optional.ofNullable(seeds.get(session)));
    }

    List<String> presentSessions() {
        return bySession.keySet().stream()
                .filter(session -> bySession.get(session).present)
                .toList();
    }

    /** An endpoint's address names its session, and every node receives all topics. So this needs no network. */
    List<String> receiversOf(String address) {
        if (address.equals(EventBusAddresses.GREETINGS)) {
            return List.copyOf(bySession.keySet());
        }
        if (address.startsWith(EventBusAddresses.SEED_GREETINGS_PREFIX)) {
            return List.copyOf(seeds.keySet());
        }
        return EventBusAddresses.sessionOf(address)
                .map(session -> bySession.containsKey(session) ? List.of(session) : List.<String>of())
                .orElseGet(this::presentSessions);
    }
}
