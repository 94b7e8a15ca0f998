package io.trivet.http;

import io.trivet.auth.User;
import io.trivet.core.consensus.protocol.ScrubProgress;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.listing.KeyListing;
import io.trivet.core.listing.KeyListing.Page;
import io.trivet.core.listing.PageMerger;
import io.trivet.core.routing.UnavailableException;
import io.trivet.core.topology.WorkerSet;
import io.trivet.http.backend.FinishedRequest;
import io.trivet.http.backend.TelemetrySource;
import io.trivet.http.backend.WorkerStorageClient;
import io.trivet.telemetry.HealthCheckRegistry.Check;
import io.trivet.telemetry.HealthCheckRegistry.Report;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Fakes listing, storage access and telemetry. Worker w4 is always empty, and w3 never answers. */
final class FakeBackend implements KeyListing, WorkerStorageClient, TelemetrySource {
    static final int SILENT_WORKER = 2;
    static final int EMPTY_WORKER = 3;

    final Queue<String> answered = new ConcurrentLinkedQueue<>();
    final Map<String, LongSupplier> metrics = new ConcurrentHashMap<>();
    volatile Consumer<FinishedRequest> onFinished = request -> {};
    volatile String lastReader = "";
    final AtomicInteger pages = new AtomicInteger();
    final Queue<Query> queries = new ConcurrentLinkedQueue<>();
    volatile boolean smallQueriesGiveUp;
    volatile WorkerSet holders = WorkerSet.of(0, 1, 2);
    volatile boolean ready = true;
    volatile boolean listable = true;
    volatile boolean snapshotsHang;
    volatile Optional<RuntimeException> failure = Optional.empty();
    /** Delays each page that was already read, until its future completes. */
    volatile Supplier<Future<Void>> gate = Future::succeededFuture;

    private final InMemoryWorkers workers;

    FakeBackend(InMemoryWorkers workers) {
        this.workers = workers;
    }

    @Override
    public Future<Page> page(Query query) {
        pages.incrementAndGet();
        queries.add(query);
        failure.ifPresent(thrown -> {
            throw thrown;
        });
        if (smallQueriesGiveUp && query.small()) {
            return Future.succeededFuture(Page.TOO_LARGE);
        }
        if (snapshotsHang && query.snapshot()) {
            return Promise.<Page>promise().future();
        }
        if (!listable) {
            return Future.failedFuture(new UnavailableException("Partition 3 has no leader at the moment."));
        }
        List<ListedKey> all = items(query)
                .filter(item -> item.expiresAt() > workers.wallClock())
                .toList();
        return gate.get().map(page(all, query));
    }

    @Override
    public Future<Optional<Row>> row(int worker, Bytes key, long timeoutMillis) {
        return answers(worker).map(yes -> worker == EMPTY_WORKER ? Optional.empty() : workers.row(key));
    }

    @Override
    public Future<Page> page(int worker, Bytes after, int limit, boolean values, long timeoutMillis) {
        Query query = new Query(KeySpan.of(Bytes.EMPTY, after), limit, values, MAX_PAGE_BYTES, false, timeoutMillis);
        return answers(worker)
                .map(yes -> worker == EMPTY_WORKER
                        ? new Page(List.of(), false)
                        : page(items(query).toList(), query));
    }

    /** Each partition takes two steps, and partition 2 has no leader. */
    @Override
    public Future<ScrubProgress> scrub(int partition, Bytes from, boolean resolvesDoubts, long timeoutMillis) {
        Optional<Bytes> next = Optional.of(Bytes.utf8("k")).filter(middle -> !middle.equals(from));
        return partition == 2
                ? Future.failedFuture("it has no leader")
                : Future.succeededFuture(new ScrubProgress(
                        5, resolvesDoubts ? 0 : 1, WorkerSet.of(SILENT_WORKER), WorkerSet.of(1), next));
    }

    private static Future<Void> answers(int worker) {
        return worker == SILENT_WORKER
                ? Future.failedFuture(new UnavailableException("The worker did not answer."))
                : Future.succeededFuture();
    }

    private Stream<ListedKey> items(Query query) {
        return workers.states.entrySet().stream()
                .filter(entry -> query.span().contains(entry.getKey()))
                .flatMap(entry ->
                        ListedKey.of(entry.getKey(), new Row(RowStamp.NONE, entry.getValue()), query.values()).stream())
                .map(query.span()::entryOf);
    }

    private static Page page(List<ListedKey> items, Query query) {
        PageMerger<ListedKey> merger = new PageMerger<>(query);
        merger.add(items, Optional.empty());
        return PageMerger.pageOf(merger);
    }

    @Override
    public Future<WorkerSet> holders(Bytes key, RowStamp atLeast, int enough, long timeoutMillis) {
        if (failure.isPresent()) {
            return Future.failedFuture(failure.get());
        }
        return Future.succeededFuture(holders);
    }

    @Override
    public Report ready() {
        return new Report(
                List.of(new Check("map", ready ? Optional.empty() : Optional.of("No map has been seen yet."))));
    }

    @Override
    public Future<JsonObject> diagnose(User reader) {
        lastReader = reader.name();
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
    public void recordActivity(FinishedRequest request) {
        onFinished.accept(request);
    }

    @Override
    public Future<JsonObject> activity(User reader) {
        lastReader = reader.name();
        return Future.succeededFuture(JsonObject.of("answered_by", "w1"));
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
