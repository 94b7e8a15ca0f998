package io.trivet.http.endpoint;

import static io.trivet.http.server.ProblemException.malformedParameter;
import static io.trivet.http.server.Route.WAIT;

import io.trivet.core.data.KeySpan;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.ListedKey;
import io.trivet.core.sharing.SharedKeyRules;
import io.trivet.core.watch.WatchEvent;
import io.trivet.core.watch.WatchFilter;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.Caller;
import io.trivet.http.server.EntityTags;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.Route;
import io.trivet.http.service.KeyValueService;
import io.trivet.http.service.ListJson;
import io.trivet.http.service.ListParameters;
import io.trivet.http.service.PreconditionParser;
import io.trivet.http.service.QueryWatch;
import io.trivet.http.service.RequestFieldParser;
import io.trivet.http.service.RereadLoop;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Serves {@code GET /v1/kv}: pages, snapshots, and the requests that wait until a snapshot changes. */
public final class ListEndpoint implements Route.Endpoint {
    private static final int MAX_LIST_KEYS = 1_000;

    private final QueryWatch.Services services;
    private final KeyValueService service;
    private final Map<Selection, SnapshotWatch> watches = new HashMap<>();

    /** Waiting requests with equal selections share their reads and their body. */
    private record Selection(KeySpan span, boolean values) {}

    public ListEndpoint(QueryWatch.Services services) {
        this.services = services;
        this.service = services.keys();
    }

    @Override
    public Future<ApiResponse> serve(ApiRequest request) {
        KeySpan span = ListParameters.span(request.query());
        ListParameters asked = ListParameters.of(request.query(), 100, MAX_LIST_KEYS);
        boolean onlyConflicts = ListParameters.flag(request.query(), "conflicts");
        String consistency = request.query().get("consistency").orElse("linearizable");
        if (span.withDeleted() && (onlyConflicts || consistency.equals("snapshot"))) {
            throw malformedParameter("A snapshot or a search for conflicts cannot list 'deleted' keys.");
        } else if (consistency.equals("snapshot")) {
            if (onlyConflicts || request.query().has("limit") || request.query().has("after")) {
                throw malformedParameter(
                        "A snapshot returns all keys at once, so it takes no 'limit', 'after' or 'conflicts'."
                                + " Select fewer keys with 'prefix', 'start' and 'end'.");
            }
            return snapshot(request, new Selection(span, asked.values()));
        } else if (!consistency.equals("linearizable")) {
            throw malformedParameter("The 'consistency' of a list must be linearizable or snapshot.");
        } else if (request.query().has(WAIT)) {
            throw malformedParameter("Only a snapshot can 'wait' for a change. Add consistency=snapshot.");
        } else if (onlyConflicts && !span.delimiter().isEmpty()) {
            throw malformedParameter("A search for conflicts cannot have a 'delimiter'.");
        }
        // Workers send the versions only with the values. One request searches one page, which bounds its cost.
        ListParameters searched = onlyConflicts ? new ListParameters(asked.after(), MAX_LIST_KEYS, true) : asked;
        long now = service.wallClock();
        return service.list(request.caller(), span, searched, service.timeoutMillis(request))
                .map(page -> onlyConflicts
                        ? page.filter(item -> SharedKeyRules.conflicts(item.shared(), now) > 0, asked.limit())
                        : page)
                .map(page -> ok(encode(page.items(), page.next(), asked.values())));
    }

    private Future<ApiResponse> snapshot(ApiRequest request, Selection selection) {
        EntityTags known = request.listHeader(HttpHeaders.IF_NONE_MATCH)
                .map(header -> PreconditionParser.parseTags("If-None-Match", header))
                .orElse(EntityTags.NONE);
        if (request.query().has(WAIT)) {
            return await(request, selection, known)
                    .map(result -> respond(known, result.version(), result.body()::orElseThrow));
        }
        return service.snapshot(request.caller(), selection.span, selection.values, service.timeoutMillis(request))
                .map(items ->
                        respond(known, SnapshotTag.of(items), () -> encode(items, Optional.empty(), selection.values)));
    }

    private Future<QueryWatch.Result<String>> await(ApiRequest request, Selection selection, EntityTags known) {
        long millis = RequestFieldParser.waitMillis(request.query().get(WAIT).orElseThrow());
        request.caller().requireList(selection.span.prefix());
        LongPollEndpoint.requireReady(services.watches());
        request.caller().turn().leave();
        return watches.computeIfAbsent(selection, first -> new SnapshotWatch(selection, request.caller()))
                .await(request, (tag, isFresh) -> !known.matches(tag), millis);
    }

    private static ApiResponse respond(EntityTags known, String tag, Supplier<byte[]> body) {
        ApiResponse response = known.matches(tag) ? ApiResponse.of(304) : ok(body.get());
        return response.withHeader(HttpHeaders.ETAG, '"' + tag + '"');
    }

    private static ApiResponse ok(byte[] json) {
        return ApiResponse.of(200).body(ApiResponse.JSON, json);
    }

    private byte[] encode(List<ListedKey> items, Optional<String> next, boolean withValues) {
        return ListJson.encode(items, next, withValues, service.wallClock());
    }

    private final class SnapshotWatch extends QueryWatch<String> {
        private final Selection selection;

        SnapshotWatch(Selection selection, Caller first) {
            super(services, first, () -> watches.remove(selection));
            this.selection = selection;
            KeySpan span = selection.span;
            // A folder hides the expiries of its keys. For a stream, the leaders delete expired keys by themselves.
            boolean isStream = !span.delimiter().isEmpty();
            watch(new WatchFilter(span.prefix(), false, isStream), change -> span.contains(change.key()))
                    .orElseThrow(() -> RereadLoop.cannotWatch(services.watches()))
                    .whenCovered(span.prefix())
                    .onSuccess(covered -> loop.requestRead());
        }

        @Override
        protected Future<Result<String>> read(Caller reader, long timeoutMillis) {
            return service.snapshot(reader, selection.span, selection.values, timeoutMillis)
                    .map(this::toResult);
        }

        private Result<String> toResult(List<ListedKey> items) {
            byte[] body = encode(items, Optional.empty(), selection.values);
            long expiry = items.stream().mapToLong(ListedKey::expiresAt).min().orElse(KeyState.NEVER);
            return new Result<>(SnapshotTag.of(items), Optional.of(body), expiry);
        }

        @Override
        protected void onEvent(WatchFilter filter, WatchEvent event) {
            if (event instanceof WatchEvent.End) {
                endWaits();
            } else if (event instanceof WatchEvent.Unavailable unavailable) {
                close(new ProblemException(ProblemType.UNAVAILABLE, unavailable.detail()));
            }
        }
    }
}
