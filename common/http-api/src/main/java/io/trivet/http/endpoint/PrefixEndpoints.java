package io.trivet.http.endpoint;

import static io.trivet.http.server.ProblemException.malformedParameter;

import io.trivet.core.FutureSequence;
import io.trivet.core.Scheduler;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.Precondition;
import io.trivet.core.quota.QuotaUse;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.Caller;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.RequestAudit;
import io.trivet.http.service.KeyValueService;
import io.trivet.http.service.KeyValueService.WriteOptions;
import io.trivet.http.service.ListParameters;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Counts and deletes the keys with a prefix, page by page. A request ends after half of its timeout. If keys remain,
 * its response has {@code next}, as a list has.
 */
public final class PrefixEndpoints {
    private static final int PAGE_KEYS = 1_000;
    private static final int KEYS_AT_A_TIME = 32;

    /** The {@link Caller} remembers each key that it has checked. */
    private static final int MAX_DELETED_KEYS = 10_000;

    private final KeyValueService service;
    private final Scheduler scheduler;

    public PrefixEndpoints(KeyValueService service, Scheduler scheduler) {
        this.service = service;
        this.scheduler = scheduler;
    }

    public Future<ApiResponse> count(ApiRequest request) {
        KeySpan span = ListParameters.span(request.query());
        boolean withHistories = ListParameters.flag(request.query(), "histories");
        Walk walk = new Walk(request, withHistories ? span.andDeletedKeys() : span, Long.MAX_VALUE);
        return walk.run(() -> JsonObject.of("count", walk.counted, "bytes", walk.bytes), item -> {
            walk.bytes +=
                    item.isDeleted() ? item.historyBytes() : QuotaUse.of(item).bytes();
            return Future.succeededFuture(!item.isDeleted());
        });
    }

    public Future<ApiResponse> delete(ApiRequest request) {
        // An unset variable in a script must not delete all keys.
        Bytes prefix = Bytes.utf8(request.query()
                .get("prefix")
                .filter(text -> !text.isEmpty())
                .orElseThrow(
                        () -> malformedParameter("'prefix' is required, and must not be empty. Nothing was changed.")));
        request.caller().require(prefix, new Action.Delete());
        Walk walk = new Walk(request, ListParameters.span(request.query()), MAX_DELETED_KEYS);
        List<Bytes> bounds = List.of(walk.span.start(), walk.span.end());
        if (bounds.stream().anyMatch(bound -> !bound.isEmpty() && !bound.startsWith(prefix))) {
            throw malformedParameter(
                    "'start' and 'end' must be whole keys that start with the prefix. Nothing was changed.");
        }
        return service.calls()
                .withOperations(
                        request.caller(),
                        KEYS_AT_A_TIME,
                        service.timeoutMillis(request),
                        () -> walk.run(() -> JsonObject.of("deleted", walk.counted), walk::delete))
                .recover(cause -> {
                    request.audit()
                            .ifPresent(audit -> audit.describeWrite(prefix, new Action.Delete(), Optional.empty()));
                    boolean incomplete = walk.mayHaveDeleted && cause instanceof ProblemException;
                    return Future.failedFuture(incomplete ? incomplete((ProblemException) cause) : cause);
                });
    }

    private static ProblemException incomplete(ProblemException cause) {
        String reason = switch (cause.type()) {
            case OVERLOADED -> "the cluster is overloaded";
            case NOT_AT_HOME -> "another site is the home of some keys";
            default -> "some keys are unavailable";
        };
        return new ProblemException(
                ProblemType.OUTCOME_UNKNOWN,
                "The deletion has stopped, because " + reason
                        + ". Some keys may be deleted already. Repeat the request.");
    }

    /** The progress of one request. */
    private final class Walk {
        private final ApiRequest request;
        private final KeySpan span;
        private final long maxKeys;
        private final long deadline;
        private final long halfTime;
        private final Queue<ListedKey> listed = new ArrayDeque<>();
        private boolean hasMorePages = true;
        private Bytes lastKey;
        private int visited;
        private long counted;
        private long bytes;
        private boolean mayHaveDeleted;

        Walk(ApiRequest request, KeySpan span, long maxKeys) {
            this.request = request;
            this.span = span;
            this.maxKeys = maxKeys;
            this.lastKey =
                    ListParameters.of(request.query(), PAGE_KEYS, PAGE_KEYS).after();
            long timeoutMillis = service.timeoutMillis(request);
            this.deadline = scheduler.nowMillis() + timeoutMillis;
            this.halfTime = deadline - timeoutMillis / 2;
        }

        /** @param action returns whether the key counts */
        Future<ApiResponse> run(Supplier<JsonObject> result, Function<ListedKey, Future<Boolean>> action) {
            return FutureSequence.repeat(
                            this,
                            walk -> step(action).map(done -> Optional.of(walk).filter(Walk::goesOn)))
                    .map(done -> {
                        JsonObject json = result.get();
                        return ApiResponse.json(
                                200, hasMore() ? json.put("next", ListParameters.encodeToken(lastKey)) : json);
                    });
        }

        private boolean hasMore() {
            return hasMorePages || !listed.isEmpty();
        }

        private boolean goesOn() {
            return hasMore() && (visited == 0 || visited < maxKeys && scheduler.nowMillis() < halfTime);
        }

        private Future<Void> step(Function<ListedKey, Future<Boolean>> action) {
            // After a pause of this node, the client may have finished elsewhere, and may have written new keys.
            long millisLeft = deadline - scheduler.nowMillis();
            if (millisLeft <= 0
                    || request.disconnected().filter(Future::isComplete).isPresent()) {
                return Future.failedFuture(new ProblemException(
                        ProblemType.UNAVAILABLE, "The request ran out of time. Nothing was changed. Retry it."));
            }
            if (listed.isEmpty()) {
                return service.list(request.caller(), span, new ListParameters(lastKey, PAGE_KEYS, false), millisLeft)
                        .map(page -> {
                            listed.addAll(page.items());
                            hasMorePages = page.next().isPresent();
                            return null;
                        });
            }
            List<Future<Boolean>> started = new ArrayList<>();
            while (!listed.isEmpty() && started.size() < KEYS_AT_A_TIME) {
                lastKey = listed.element().key();
                started.add(action.apply(listed.remove()).onSuccess(counts -> {
                    if (counts) {
                        counted++;
                    }
                }));
                visited++;
            }
            return Future.join(started).mapEmpty();
        }

        /** The condition keeps a delayed deletion from removing a newer value. */
        Future<Boolean> delete(ListedKey item) {
            Optional<RequestAudit> audit = request.audit().map(all -> all.forOperation(visited));
            long millisLeft = Math.max(1, deadline - scheduler.nowMillis());
            WriteOptions options = new WriteOptions(
                    request.caller(), audit, Precondition.ifMatch(item.etag()), millisLeft, Optional.empty());
            return service.write(item.key(), new Action.Delete(), options).transform(result -> {
                if (result.succeeded()) {
                    mayHaveDeleted = true;
                    audit.ifPresent(line -> line.succeed(204));
                    return Future.succeededFuture(true);
                }
                mayHaveDeleted |= ProblemException.hasType(result.cause(), ProblemType.OUTCOME_UNKNOWN);
                audit.ifPresent(line -> line.fail(result.cause()));
                return ProblemException.hasType(result.cause(), ProblemType.PRECONDITION_FAILED)
                        ? Future.succeededFuture(false)
                        : Future.failedFuture(result.cause());
            });
        }
    }
}
