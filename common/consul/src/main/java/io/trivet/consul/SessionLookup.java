package io.trivet.consul;

import io.trivet.core.FutureSequence;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.Precondition;
import io.trivet.http.server.Caller;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds out for one request which sessions are live, and how their keys therefore appear. */
final class SessionLookup {
    static final KeySpan RECORDS = KeySpan.of(ConsulSession.PREFIX, Bytes.EMPTY);
    static final int UNTIL_DEADLINE = Integer.MAX_VALUE;

    private static final int READS_AT_A_TIME = 64;
    private static final int ID_CHARS = 36;

    private final ClusterAccess cluster;
    private final Map<Bytes, ConsulSession> sessions = new HashMap<>();

    SessionLookup(ClusterAccess cluster) {
        this.cluster = cluster;
    }

    /**
     * Reads keys, and then their holders and the named sessions. A holder may have ended between these two steps, so
     * the keys are then read again. A session without a record has ended earlier (rule read-again-after-holder-ends).
     *
     * @param maxReads the last read counts even if another holder has ended
     */
    Future<List<ListedKey>> readWithHolders(Supplier<Future<List<ListedKey>>> read, List<String> named, int maxReads) {
        return read.get().compose(items -> {
            Stream<String> holders = items.stream().map(ConsulEntry::of).map(ConsulEntry::session);
            List<Bytes> records = Stream.concat(named.stream(), holders)
                    .filter(id -> id.length() == ID_CHARS)
                    .distinct()
                    .map(ConsulSession::keyOf)
                    .filter(key -> !hasEnded(key))
                    .toList();
            sessions.values().removeIf(ConsulSession::isLive);
            return loadAll(records, Bytes.EMPTY)
                    .compose(loaded -> maxReads > 1 && records.stream().anyMatch(this::hasEnded)
                            ? readWithHolders(read, named, maxReads - 1)
                            : Future.succeededFuture(items));
        });
    }

    private boolean hasEnded(Bytes key) {
        return sessions.containsKey(key) && !sessions.get(key).isLive();
    }

    /** Many holders, including forged ones, cost only pages of records, which wait in a queue. */
    private Future<Void> loadAll(List<Bytes> records, Bytes after) {
        if (records.size() <= READS_AT_A_TIME) {
            return FutureSequence.forEachConcurrently(records, this::load);
        }
        return cluster.page(RECORDS, after, true).compose(page -> {
            TreeMap<Bytes, ListedKey> listed = new TreeMap<>();
            page.items().forEach(item -> listed.put(item.key(), item));
            List<Bytes> later = records.stream()
                    .filter(key -> listed.ceilingKey(key) == null)
                    .toList();
            return FutureSequence.forEachInBatches(
                            records, READS_AT_A_TIME, key -> add(Optional.ofNullable(listed.get(key))))
                    .compose(added ->
                            page.next().isPresent() ? loadAll(later, listed.lastKey()) : Future.succeededFuture());
        });
    }

    Future<Optional<ConsulSession>> findLive(String id) {
        return load(ConsulSession.keyOf(id)).map(loaded -> live(id));
    }

    Future<List<ConsulSession>> findAllLive(List<ListedKey> records, Caller caller) {
        List<ListedKey> usable = records.stream()
                .filter(item -> ConsulSession.of(item).isUsableBy(caller))
                .toList();
        return FutureSequence.forEachInBatches(usable, item -> add(Optional.of(item)))
                .map(added -> allLive());
    }

    private Future<Void> load(Bytes key) {
        return cluster.read(key).compose(this::add);
    }

    /** Only a write ends a due session. Otherwise a late renewal could revive it (rule end-session-by-writing). */
    private Future<Void> add(Optional<ListedKey> found) {
        if (found.isEmpty()) {
            return Future.succeededFuture();
        }
        ListedKey stored = found.get();
        ConsulSession session = ConsulSession.of(stored);
        if (!session.isLive() || cluster.agreedTime() < session.endsAt()) {
            return cluster.correctExpiry(stored)
                    .map(corrected ->
                            sessions.put(stored.key(), corrected == stored ? session : ConsulSession.of(corrected)))
                    .mapEmpty();
        }
        Action.Saved sameExpiry = new Action.Saved(stored.version(), stored.expiresAt());
        Action end = new Action.Put(
                stored.value().orElseThrow(), ConsulSession.ENDED, Action.NO_TTL, Optional.of(sameExpiry));
        return cluster.write(stored.key(), end, Precondition.ifNextVersion(stored.version() + 1))
                // The client must not take an unknown outcome for that of its own write.
                .compose(decided -> load(stored.key()), failure -> Future.failedFuture(ClusterAccess.UNAVAILABLE));
    }

    Optional<ConsulSession> live(String id) {
        return Optional.ofNullable(sessions.get(ConsulSession.keyOf(id))).filter(ConsulSession::isLive);
    }

    List<ConsulSession> allLive() {
        return sessions.values().stream().filter(ConsulSession::isLive).toList();
    }

    /** The keys of an ended session appear free, although their rows still name it (rule ended-session-frees-keys). */
    Optional<ConsulEntry> visible(ListedKey stored) {
        ConsulEntry entry = ConsulEntry.of(stored);
        if (!entry.isHeld() || live(entry.session()).isPresent()) {
            return Optional.of(entry);
        }
        return entry.ephemeral()
                ? Optional.empty()
                : Optional.of(entry.released().withIndex(entry.modifyIndex() + 2));
    }

    long lockDelayLeft(ListedKey stored) {
        ConsulSession holder =
                sessions.get(ConsulSession.keyOf(ConsulEntry.of(stored).session()));
        return holder == null ? 0 : holder.lockDelayLeft(cluster.agreedTime());
    }
}
