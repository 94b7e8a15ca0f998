package io.trivet.consul;

import io.trivet.api.impl.TransactionLimit;
import io.trivet.core.FutureSequence;
import io.trivet.core.Scheduler;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Condition;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.WriteReply;
import io.trivet.core.link.SiteRecords;
import io.trivet.core.routing.GatewayRequest;
import io.trivet.core.routing.GatewayResult;
import io.trivet.core.transaction.TransactionOutcome;
import io.trivet.core.transaction.TransactionRequest;
import io.trivet.core.transaction.TransactionRequest.Item;
import io.trivet.core.watch.WatchFilter;
import io.trivet.http.HttpApi;
import io.trivet.http.backend.HttpApiSettings;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.Caller;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.RequestMemory;
import io.trivet.http.service.KeyValueService;
import io.trivet.http.service.ListParameters;
import io.trivet.http.service.OutcomeMapper;
import io.trivet.http.transaction.TransactionEndpoint;
import io.trivet.http.transaction.TransactionResponses;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Reads and writes keys within the deadline, queues and memory of one request. It checks no permissions. */
final class ClusterAccess {
    private static final int PAGE_KEYS = 1_000;
    private static final Action GET = new Action.Get();
    static final ProblemException UNAVAILABLE = new ProblemException(
            ProblemType.UNAVAILABLE, "Keys are busy or unavailable. Nothing was changed. Retry it.");

    /** An estimate for the objects of a key that a request holds. */
    private static final int BYTES_PER_KEY = 200;

    private final HttpApi.Services services;
    private final KeyValueService keys;
    private final Caller caller;
    private final RequestMemory.Ticket ticket;
    private final long deadline;
    private long reservedBytes;

    ClusterAccess(HttpApi.Services services, ApiRequest request) {
        this(services, request.caller(), request.ticket(), services.keys().timeoutMillis(request));
    }

    ClusterAccess(HttpApi.Services services, Caller caller, RequestMemory.Ticket ticket, long timeoutMillis) {
        this.services = services;
        this.keys = services.keys();
        this.caller = caller;
        this.ticket = ticket;
        this.deadline = services.scheduler().nowMillis() + timeoutMillis;
    }

    /** Returns a key that no client can name, because it is not UTF-8. */
    static Bytes recordKey(String name) {
        return Bytes.of(Buffer.buffer(WatchFilter.GATEWAY_RECORDS.array())
                .appendString("consul/" + name)
                .getBytes());
    }

    long agreedTime() {
        return keys.agreedTime();
    }

    /**
     * Starts a record's TTL again if clocks that were ahead have set its expiry (rule restart-future-sessions). The
     * leader's clock sets the new expiry, so a gateway that is behind ends nothing early. After a failure, the next
     * request tries again.
     *
     * @return the record as it is afterwards
     */
    Future<ListedKey> correctExpiry(ListedKey stored) {
        long writtenAt = stored.metadata().writtenAt();
        boolean isAhead = agreedTime() > 0 && writtenAt > agreedTime() + Scheduler.MAX_CLOCK_SKEW_MILLIS;
        if (!isAhead || stored.expiresAt() == KeyState.NEVER || !stored.key().startsWith(WatchFilter.GATEWAY_RECORDS)) {
            return Future.succeededFuture(stored);
        }
        Action touch = new Action.Touch(Math.max(1, stored.expiresAt() - writtenAt));
        return write(stored.key(), touch, Precondition.ifNextVersion(stored.version() + 1))
                .compose(touched -> read(stored.key()))
                .map(found -> found.orElse(stored))
                .otherwise(stored);
    }

    /** Throws after the deadline, which ends all retries. */
    long millisLeft() {
        long millis = deadline - services.scheduler().nowMillis();
        if (millis <= 0) {
            throw UNAVAILABLE;
        }
        return millis;
    }

    Future<Optional<ListedKey>> read(Bytes key) {
        return submit(GatewayRequest.of(key, GET)).map(result -> {
            if (result instanceof GatewayResult.Found found) {
                return found.row().flatMap(row -> ListedKey.of(key, row, true));
            }
            ProblemException problem = OutcomeMapper.notRead(result);
            throw ProblemException.hasType(problem, ProblemType.OVERLOADED) ? problem : UNAVAILABLE;
        });
    }

    /** Returns those of the keys that exist, as they were at one moment. */
    Future<List<ListedKey>> readAll(Set<Bytes> names) {
        if (names.size() == 1) {
            return read(names.iterator().next())
                    .map(found -> hold(found.stream().toList()));
        }
        List<Item> gets = names.stream().map(key -> new Item(key, GET)).toList();
        return run(List.of(), gets)
                .map(decided -> decided.reads().entrySet().stream()
                        .flatMap(row -> ListedKey.of(row.getKey(), row.getValue(), true).stream())
                        .toList())
                .map(this::hold);
    }

    Future<List<ListedKey>> snapshot(KeySpan span) {
        return keys.snapshot(caller.detached(), span, true, millisLeft()).map(this::hold);
    }

    Future<ListParameters.ResultPage> page(KeySpan span, Bytes after, boolean values) {
        return keys.list(caller.detached(), span, new ListParameters(after, PAGE_KEYS, values), millisLeft());
    }

    /** Returns the key after which the next page starts. */
    static Optional<Bytes> nextOf(ListParameters.ResultPage page) {
        return page.next().map(more -> page.items().getLast().key());
    }

    /** Fails if the keys exceed one transaction. They do not show one moment. */
    Future<List<ListedKey>> listForTransaction(KeySpan span) {
        List<ListedKey> all = new ArrayList<>();
        Future<Void> listed = FutureSequence.repeat(
                Bytes.EMPTY,
                after -> page(span, after, false).map(page -> {
                    all.addAll(page.items());
                    requireOneTransaction(all.size());
                    return nextOf(page);
                }));
        return listed.map(all);
    }

    private List<ListedKey> hold(List<ListedKey> items) {
        reserve(bytesOf(items));
        return items;
    }

    static long bytesOf(List<ListedKey> items) {
        return items.stream().mapToLong(item -> BYTES_PER_KEY + item.bytes()).sum();
    }

    /** Reserves the memory of a whole result. */
    void reserve(long bytes) {
        if (bytes > keys.settings().sizes().batch()) {
            throw ConsulFields.tooLarge("Its result exceeds MAX_BATCH_SIZE.", "Read fewer keys.");
        }
        reserveMemory(bytes);
    }

    /** A repeated read reuses the memory of the earlier result. */
    void reserveMemory(long bytes) {
        if (bytes > reservedBytes) {
            ticket.reserveResponse(bytes - reservedBytes);
            reservedBytes = bytes;
        }
    }

    /** Returns a test for the keys that linked sites share. */
    Future<Predicate<Bytes>> sharedKeys() {
        return new SiteRecords(this::submit)
                .offer()
                .recover(cause -> Future.failedFuture(UNAVAILABLE))
                .map(offer -> key -> offer.value().plan().prefixOf(key).isPresent());
    }

    /** Returns empty only if the condition has failed, so that the write can never take effect. */
    Future<Optional<WriteReply>> write(Bytes key, Action action, Precondition condition) {
        return submit(GatewayRequest.of(key, action).withCondition(condition)).map(result -> {
            if (!(result instanceof GatewayResult.Done done)) {
                throw OutcomeMapper.notConfirmed(result, false);
            } else if (done.reply().kind() == WriteReply.Kind.NOT_AT_HOME) {
                throw OutcomeMapper.notAtHome();
            }
            return Optional.of(done.reply()).filter(reply -> !reply.isDecline());
        });
    }

    /** Like {@link #write}, for several keys. Each written key must have a condition. */
    Future<Optional<Map<Bytes, WriteReply>>> commit(Map<Bytes, Precondition> conditions, List<Item> writes) {
        if (conditions.size() == 1) {
            Bytes key = writes.get(0).key();
            return write(key, writes.get(0).action(), conditions.get(key))
                    .map(done -> done.map(reply -> Map.of(key, reply)));
        }
        List<Condition> all = new ArrayList<>();
        conditions.forEach((key, condition) -> all.add(new Condition.Matches(key, condition)));
        return run(all, writes)
                .map(decided -> Optional.of(decided.writes()))
                .recover(cause -> ProblemException.hasType(cause, ProblemType.PRECONDITION_FAILED)
                        ? Future.succeededFuture(Optional.empty())
                        : Future.failedFuture(cause));
    }

    static void requireOneTransaction(int keyCount) {
        if (keyCount > TransactionLimit.MAX_KEYS) {
            throw ConsulFields.tooLarge(
                    "It has more than " + TransactionLimit.MAX_KEYS + " keys and sessions.",
                    "Split it, or use 'trivet delete --prefix'.");
        }
    }

    private Future<TransactionOutcome.Decided> run(List<Condition> conditions, List<Item> items) {
        HttpApiSettings.Sizes sizes = keys.settings().sizes();
        int readBytes = (int) Math.min(sizes.batch(), (long) items.size() * sizes.value());
        TransactionRequest.StoredLimit stored = TransactionEndpoint.storedLimit(sizes.value(), conditions, items);
        TransactionRequest request = new TransactionRequest(
                conditions,
                items,
                readBytes,
                stored,
                0,
                millisLeft(),
                Optional.empty(),
                caller.timeline(),
                caller.author());
        requireOneTransaction(request.weight());
        return keys.calls().run(caller, request).map(result -> TransactionResponses.requireCommitted(request, result));
    }

    private Future<GatewayResult> submit(GatewayRequest request) {
        return Future.succeededFuture()
                .compose(now -> keys.calls().submit(caller, request.withTimeoutMillis(millisLeft())));
    }
}
