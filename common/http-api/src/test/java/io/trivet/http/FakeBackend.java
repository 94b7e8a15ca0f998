package io.trivet.http;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.listing.KeyListing;
import io.trivet.core.listing.KeyListing.Page;
import io.trivet.core.routing.UnavailableException;
import io.trivet.core.topology.WorkerSet;
import io.trivet.http.backend.TelemetrySource;
import io.trivet.http.backend.WorkerStorageClient;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongSupplier;

/** Fakes listing, storage access and telemetry. Worker w4 is always empty, and w3 never answers. */
final class FakeBackend implements KeyListing, WorkerStorageClient, TelemetrySource {
    static final int SILENT_WORKER = 2;
    static final int EMPTY_WORKER = 3;

    final Queue<String> answered = new ConcurrentLinkedQueue<>();
    final Map<String, LongSupplier> metrics = new ConcurrentHashMap<>();
    volatile WorkerSet holders = WorkerSet.of(0, 1, 2);
    volatile boolean ready = true;
    volatile String readinessCheck = "map";
    volatile boolean listable = true;
    volatile Optional<RuntimeException> failure = Optional.empty();
    private final InMemoryWorkers workers;

    FakeBackend(InMemoryWorkers workers) {
        this.workers = workers;
    }

    @Override
    public Future<Page> page(Query query) {
        failure.ifPresent(thrown -> {
            throw thrown;
        });
        if (!listable) {
            return Future.failedFuture(new UnavailableException("Partition 3 has no leader at the moment."));
        }
        List<ListedKey> all = items(query.after(), query.values()).stream()
                .filter(item -> item.key().text().startsWith(query.prefix().text()))
                .filter(item -> item.expiresAt() > workers.wallClock())
                .toList();
        return Future.succeededFuture(page(all, query.limit()));
    }

    @Override
    public Future<Optional<Row>> row(int worker, Bytes key, long timeoutMillis) {
        return answers(worker).map(yes -> worker == EMPTY_WORKER ? Optional.empty() : workers.row(key));
    }

    @Override
    public Future<Page> page(int worker, Bytes after, int limit, boolean values, long timeoutMillis) {
        return answers(worker).map(yes -> worker == EMPTY_WORKER ? Page.EMPTY : page(items(after, values), limit));
    }

    private static Future<Void> answers(int worker) {
        return worker == SILENT_WORKER
                ? Future.failedFuture(new UnavailableException("The worker did not answer."))
                : Future.succeededFuture();
    }

    private List<ListedKey> items(Bytes after, boolean values) {
        List<ListedKey> items = new ArrayList<>();
        for (Map.Entry<Bytes, KeyState> entry : workers.states.entrySet()) {
            KeyState state = entry.getValue();
            if (entry.getKey().compareTo(after) > 0 && state.content() instanceof KeyState.Content.Value value) {
                items.add(new ListedKey(
                        entry.getKey(),
                        state.etag(),
                        state.version(),
                        state.expiresAt(),
                        state.writtenAt(),
                        value.mediaType(),
                        value.length(),
                        values
                                ? ListedKey.Payload.of(
                                        value.bytes(), state.clock().shared())
                                : ListedKey.Payload.NONE));
            }
        }
        return items;
    }

    private static Page page(List<ListedKey> items, int limit) {
        return items.size() > limit ? new Page(items.subList(0, limit), true) : new Page(items, false);
    }

    @Override
    public Future<WorkerSet> holders(Bytes key, RowStamp atLeast, int enough, long timeoutMillis) {
        if (failure.isPresent()) {
            return Future.failedFuture(failure.get());
        }
        return Future.succeededFuture(holders);
    }

    @Override
    public Report live() {
        return new Report(List.of(new Check("event loop", true, "")));
    }

    @Override
    public Report ready() {
        return new Report(List.of(new Check(readinessCheck, ready, ready ? "" : "No map has been seen yet.")));
    }

    @Override
    public Future<JsonObject> diagnose() {
        return Future.succeededFuture(JsonObject.of("status", "ok"));
    }

    @Override
    public Future<JsonObject> describeNode() {
        return Future.succeededFuture(JsonObject.of("name", "w1"));
    }

    @Override
    public String scrape() {
        return "# TYPE trivet_test gauge\ntrivet_test 1\n";
    }

    @Override
    public void gauge(String name, String help, LongSupplier value) {
        metrics.put(name, value);
    }

    @Override
    public void counter(String name, String help, LongSupplier value, String... labels) {
        metrics.put(labels.length == 0 ? name : name + List.of(labels), value);
    }

    @Override
    public void recordRequest(String route, String method, int status, long nanos) {
        answered.add(method + " " + route + " " + status);
    }
}
