package io.trivet.consul;

import io.trivet.consul.ConsulOperation.Verb;
import io.trivet.core.FutureSequence;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.Precondition.Match.Tags;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.WriteReply;
import io.trivet.core.transaction.TransactionRequest.Item;
import io.trivet.http.server.Caller;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Applies operations to the read keys, and derives the writes and conditions (rule commit-if-keys-unchanged). */
final class WriteDraft {
    /** Clients look for the first words of this text, and of {@link #NOT_HELD}. */
    static final String INVALID_SESSION = "invalid session. Nothing was changed. Create a new session.";

    private static final String OTHER_INDEX = "The key does not have this index.";
    private static final String NOT_HELD = "failed session check: the session does not hold the key.";

    /** Marks a result that keeps the index 0, even if a later operation writes its key. */
    private static final long ABSENT = -1;

    /** Always holds. But a shared prefix without a home refuses it, and no write could be atomic there. */
    private static final Precondition.Match NEEDS_HOME = new Tags(List.of(RowStamp.NONE));

    private final SessionLookup sessions;
    private final Caller caller;
    private final Map<Bytes, ListedKey> stored = new HashMap<>();
    private final Map<Bytes, ConsulEntry> entries = new HashMap<>();
    private final Set<Bytes> changed = new HashSet<>();
    private final List<ConsulEntry> results = new ArrayList<>();
    private final Map<Integer, String> errors = new TreeMap<>();

    /** @param errors the reason for each failed operation, by its position. With any error, nothing was changed. */
    record Result(List<ConsulEntry> entries, Map<Integer, String> errors) {}

    private WriteDraft(List<ConsulOperation> operations, List<ListedKey> read, SessionLookup sessions, Caller caller) {
        this.sessions = sessions;
        this.caller = caller;
        for (ListedKey item : read) {
            stored.put(item.key(), item);
            sessions.visible(item).ifPresent(entry -> entries.put(item.key(), entry));
        }
        forEachOperation(operations, this::checkLockDelay);
        if (errors.isEmpty()) {
            forEachOperation(operations, this::apply);
        }
    }

    static Future<Result> run(List<ConsulOperation> operations, ClusterAccess cluster, Caller caller) {
        List<ConsulOperation> locks =
                operations.stream().filter(each -> each.verb() == Verb.LOCK).toList();
        return requireUnshared(locks, cluster).compose(allowed -> attempt(operations, locks, cluster, caller));
    }

    /** Starts again only if a key or a session has changed since the read. Nothing was written then. */
    private static Future<Result> attempt(
            List<ConsulOperation> operations, List<ConsulOperation> locks, ClusterAccess cluster, Caller caller) {
        List<String> lockers = locks.stream().map(ConsulOperation::session).toList();
        Set<Bytes> keys = new HashSet<>();
        operations.forEach(operation -> keys.add(operation.key()));
        locks.forEach(lock -> keys.add(delayKey(lock.key())));
        SessionLookup sessions = new SessionLookup(cluster);
        return sessions.readWithHolders(() -> cluster.readAll(keys), lockers, SessionLookup.UNTIL_DEADLINE)
                .compose(read -> FutureSequence.forEach(
                                read, stored -> cluster.correctExpiry(stored).mapEmpty())
                        .map(read))
                .compose(read -> new WriteDraft(operations, read, sessions, caller).commit(cluster, keys))
                .compose(result -> result.map(Future::succeededFuture)
                        .orElseGet(() -> attempt(operations, locks, cluster, caller)));
    }

    private static Future<Void> requireUnshared(List<ConsulOperation> locks, ClusterAccess cluster) {
        if (locks.isEmpty()) {
            return Future.succeededFuture();
        }
        return cluster.sharedKeys().map(shared -> {
            if (locks.stream().map(ConsulOperation::key).anyMatch(shared)) {
                throw ConsulFields.invalid("A session belongs to one site. Lock a key that the sites do not share.");
            }
            return null;
        });
    }

    static Bytes delayKey(Bytes key) {
        return ClusterAccess.recordKey("delays/" + UUID.nameUUIDFromBytes(key.array()));
    }

    /** @param step returns the reason if the operation fails */
    private void forEachOperation(List<ConsulOperation> operations, Function<ConsulOperation, Optional<String>> step) {
        IntStream.range(0, operations.size())
                .forEach(i -> step.apply(operations.get(i)).ifPresent(reason -> errors.put(i, reason)));
    }

    private Optional<String> checkLockDelay(ConsulOperation operation) {
        Bytes key = operation.key();
        boolean delayed = lockDelayLeft(key) > 0 || stored.containsKey(delayKey(key));
        return delayed && operation.verb() == Verb.LOCK ? Optional.of("The key has a lock delay.") : Optional.empty();
    }

    private long lockDelayLeft(Bytes key) {
        return stored.containsKey(key) ? sessions.lockDelayLeft(stored.get(key)) : 0;
    }

    private Optional<String> apply(ConsulOperation operation) {
        sessions.live(operation.session()).ifPresent(session -> session.requireUsableBy(caller));
        boolean exists = entries.containsKey(operation.key());
        ConsulEntry entry = entries.getOrDefault(operation.key(), ConsulEntry.empty(operation.key()));
        boolean hasIndex = entry.hasIndex(operation.index());
        boolean hasSession = exists && entry.session().equals(operation.session());
        ConsulEntry next = entry.withValue(operation.value(), operation.flags());
        return switch (operation.verb()) {
            case SET -> set(next);
            case CAS -> hasIndex || !exists && operation.index() == 0 ? set(next) : Optional.of(OTHER_INDEX);
            case LOCK -> lock(next, operation.session());
            case UNLOCK -> hasSession && entry.isHeld() ? put(next.released()) : Optional.of(NOT_HELD);
            case DELETE -> delete(entry.key());
            case DELETE_CAS -> hasIndex || !exists ? delete(entry.key()) : Optional.of(OTHER_INDEX);
            case GET -> exists ? report(entry) : Optional.of("The key does not exist.");
            case GET_OR_EMPTY -> report(exists ? entry : entry.withIndex(ABSENT));
            case CHECK_INDEX -> hasIndex ? reportWithoutValue(entry) : Optional.of(OTHER_INDEX);
            case CHECK_SESSION -> hasSession ? reportWithoutValue(entry) : Optional.of(NOT_HELD);
            case CHECK_NOT_EXISTS -> exists ? Optional.of("The key exists.") : Optional.empty();
        };
    }

    private Optional<String> set(ConsulEntry next) {
        return put(next.withHolder(next.session(), next.ephemeral(), 0));
    }

    private Optional<String> lock(ConsulEntry next, String id) {
        Optional<ConsulSession> session = sessions.live(id);
        if (session.isEmpty()) {
            return Optional.of(INVALID_SESSION);
        } else if (next.isHeld() && !next.session().equals(id)) {
            return Optional.of("Another session holds the key.");
        }
        return put(next.withHolder(id, session.get().deletesKeys(), next.lockIndex() + (next.isHeld() ? 0 : 1)));
    }

    /** Skips a write without a change, unless the index would reveal a hidden value (rule plain-write-keeps-holder). */
    private Optional<String> put(ConsulEntry next) {
        Bytes key = next.key();
        boolean expires = stored.containsKey(key) && stored.get(key).expiresAt() != KeyState.NEVER;
        if (!next.equals(entries.get(key)) || expires || !caller.user().read().covers(key)) {
            entries.put(key, next.withIndex(ConsulEntry.PENDING));
            changed.add(key);
        }
        return reportWithoutValue(entries.get(key));
    }

    private Optional<String> delete(Bytes key) {
        entries.remove(key);
        changed.add(key);
        return Optional.empty();
    }

    private Optional<String> reportWithoutValue(ConsulEntry entry) {
        return report(entry.withValue(Bytes.EMPTY, entry.flags()));
    }

    private Optional<String> report(ConsulEntry entry) {
        results.add(entry);
        return Optional.empty();
    }

    private Future<Optional<Result>> commit(ClusterAccess cluster, Set<Bytes> keys) {
        // Several operations may get the same large value.
        cluster.reserve(
                results.stream().mapToLong(entry -> entry.value().length()).sum());
        changed.removeIf(key -> !stored.containsKey(key) && !entries.containsKey(key));
        if (changed.isEmpty() || !errors.isEmpty()) {
            return Future.succeededFuture(Optional.of(toResult(Map.of())));
        }
        Map<Bytes, Precondition> conditions = new HashMap<>();
        keys.forEach(key -> conditions.put(key, unchanged(key)));
        // A session that was live during the read must be live at the commit (rule commit-needs-live-sessions).
        sessions.allLive().forEach(session -> conditions.put(session.stored().key(), session.whileLive()));
        List<Item> writes = new ArrayList<>();
        for (Bytes key : changed) {
            writes.add(new Item(key, entries.containsKey(key) ? entries.get(key).toPut() : new Action.Delete()));
            long delayMillis = lockDelayLeft(key);
            if (delayMillis > 0) {
                // The key forgets its last holder, so the delay needs its own record (rule lock-delay-outlives-key).
                writes.add(new Item(delayKey(key), new Action.Put(Bytes.EMPTY, "", delayMillis)));
                conditions.putIfAbsent(delayKey(key), Precondition.NONE);
            }
        }
        return cluster.commit(conditions, writes).map(replies -> replies.map(this::toResult));
    }

    private Precondition unchanged(Bytes key) {
        if (!stored.containsKey(key)) {
            return Precondition.ifAbsent();
        }
        // A touch keeps the ETag, but raises the version and the index.
        ListedKey read = stored.get(key);
        return new Precondition(new Tags(List.of(read.etag())), NEEDS_HOME, read.version() + 1);
    }

    private Result toResult(Map<Bytes, WriteReply> replies) {
        results.replaceAll(entry -> entry.modifyIndex() == ConsulEntry.PENDING && replies.containsKey(entry.key())
                ? entry.withIndex(ConsulEntry.indexOf(replies.get(entry.key()).fencingNumber()))
                : entry.withIndex(Math.max(0, entry.modifyIndex())));
        return new Result(results, errors);
    }
}
