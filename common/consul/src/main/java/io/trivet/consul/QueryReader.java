package io.trivet.consul;

import io.trivet.core.FutureSequence;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.Precondition;
import io.trivet.http.HttpApi;
import io.trivet.http.server.Caller;
import io.trivet.http.server.RequestMemory;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads the keys of a query and their holders, once. Each page of names has its own timeout. */
final class QueryReader {
    private static final int MAX_REMOVED_KEYS = 64;

    /** Among many holders, another one may end during each read. */
    private static final int MAX_READS_OF_A_LIST = 3;

    private final HttpApi.Services services;
    private final ConsulQuery query;
    private final Caller caller;
    private final long timeoutMillis;
    private final RequestMemory.Ticket ticket;
    private final List<ConsulEntry> entries = new ArrayList<>();
    private final Set<Bytes> holders = new HashSet<>();
    private Optional<Bytes> next = Optional.empty();
    private long listedBytes;
    private long writtenAt;
    private long changesAt = KeyState.NEVER;

    QueryReader(HttpApi.Services services, ConsulQuery query, Caller caller, long timeoutMillis) {
        this.services = services;
        this.query = query;
        this.caller = caller;
        this.timeoutMillis = timeoutMillis;
        this.ticket = services.memory().newTicket().chargeTo(caller);
    }

    Future<ConsulQuery.Result> read() {
        return read(Bytes.EMPTY, services.keys().settings().sizes().batch());
    }

    /** A list of names stops after the page that exceeds {@code maxBytes}. */
    Future<ConsulQuery.Result> read(Bytes start, long maxBytes) {
        return FutureSequence.repeat(
                        start, after -> readPage(after).map(read -> next.filter(more -> listedBytes <= maxBytes)))
                .map(read -> toResult())
                .andThen(done -> ticket.release());
    }

    private Future<?> readPage(Bytes after) {
        ClusterAccess cluster = new ClusterAccess(services, caller, ticket, timeoutMillis);
        SessionLookup sessions = new SessionLookup(cluster);
        boolean isList = query.form() == ConsulQuery.Form.RECURSE || query.form() == ConsulQuery.Form.KEYS;
        int maxReads = isList ? MAX_READS_OF_A_LIST : SessionLookup.UNTIL_DEADLINE;
        return sessions.readWithHolders(() -> fetch(cluster, after), List.of(), maxReads)
                .compose(items -> {
                    add(items, sessions);
                    return removeDeleted(items, sessions, cluster);
                });
    }

    private Future<List<ListedKey>> fetch(ClusterAccess cluster, Bytes after) {
        KeySpan span =
                new KeySpan(query.key(), Bytes.EMPTY, Bytes.EMPTY, false, query.separator(), Bytes.EMPTY, false, 0);
        return switch (query.form()) {
            case ENTRY, RAW -> cluster.readAll(Set.of(query.key()));
            case RECURSE -> cluster.snapshot(span);
            case KEYS ->
                cluster.page(span, after, false).map(page -> {
                    next = ClusterAccess.nextOf(page);
                    cluster.reserveMemory(ClusterAccess.bytesOf(page.items()));
                    return page.items();
                });
        };
    }

    private void add(List<ListedKey> items, SessionLookup sessions) {
        listedBytes += ClusterAccess.bytesOf(items);
        for (ListedKey item : items) {
            sessions.visible(item).ifPresent(entry -> {
                entries.add(entry);
                writtenAt = Math.max(writtenAt, item.metadata().writtenAt());
                changesAt = Math.min(changesAt, item.expiresAt());
            });
        }
        for (ConsulSession holder : sessions.allLive()) {
            holders.add(holder.stored().key());
            changesAt = Math.min(changesAt, holder.endsAt());
        }
    }

    /** Removes some rows that appear deleted. A later read repeats what fails (rule readers-remove-ended-keys). */
    private static Future<?> removeDeleted(List<ListedKey> items, SessionLookup sessions, ClusterAccess cluster) {
        List<ListedKey> deleted = items.stream()
                .filter(item -> sessions.visible(item).isEmpty() && sessions.lockDelayLeft(item) == 0)
                .limit(MAX_REMOVED_KEYS)
                .toList();
        if (deleted.isEmpty()) {
            return Future.succeededFuture();
        }
        // The holder of a shared key may be live at another site.
        return cluster.sharedKeys()
                .compose(shared -> Future.join(deleted.stream()
                        .filter(item -> !shared.test(item.key()))
                        .map(item -> cluster.write(item.key(), new Action.Delete(), Precondition.ifMatch(item.etag())))
                        .toList()))
                .otherwiseEmpty();
    }

    private ConsulQuery.Result toResult() {
        boolean isFound = !entries.isEmpty()
                || query.form() == ConsulQuery.Form.KEYS && query.key().isEmpty();
        Optional<byte[]> body = isFound ? Optional.of(query.encode(entries)) : Optional.empty();
        return new ConsulQuery.Result(body, query.indexOf(entries, writtenAt), holders, changesAt, next);
    }
}
