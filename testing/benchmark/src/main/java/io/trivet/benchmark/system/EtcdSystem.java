package io.trivet.benchmark.system;

import static io.trivet.benchmark.tools.Base64Text.decoded;
import static io.trivet.benchmark.tools.Base64Text.encoded;

import io.etcd.jetcd.Client;
import io.trivet.benchmark.load.BulkLoad;
import io.trivet.benchmark.load.BulkLoad.ListedKeys;
import io.trivet.benchmark.load.EtcdGrpcLoad;
import io.trivet.benchmark.load.EtcdNumbers;
import io.trivet.benchmark.load.HotKeyLoad;
import io.trivet.benchmark.load.Load;
import io.trivet.benchmark.load.LockLoad;
import io.trivet.benchmark.load.PrefixLoad;
import io.trivet.benchmark.load.TransferLoad;
import io.trivet.benchmark.load.WatchLoad;
import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.benchmark.plan.Measurement.Subject;
import io.trivet.benchmark.tools.RaftProduct;
import io.trivet.benchmark.ycsb.EtcdRecords;
import io.trivet.benchmark.ycsb.YcsbClient;
import io.trivet.local.tools.LocalPorts;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;

/** An etcd cluster with default timing. */
public final class EtcdSystem extends RaftSystem implements PrefixLoad.PrefixStore, WatchLoad.WatchStore {
    /** By default, etcd rejects writes beyond 2 GB, and transactions with more than 128 operations. */
    private static final String[] OPTIONS = {
        "--log-level=warn", "--quota-backend-bytes=" + (8L << 30), "--max-txn-ops=" + BulkLoad.KEYS_PER_REQUEST
    };

    private final List<Client> clients;
    private final YcsbClient ycsb;

    public EtcdSystem(BenchmarkContext context, int nodes) {
        super(context, RaftProduct.ETCD, nodes, OPTIONS);
        this.clients = ports.stream()
                .map(port -> Client.builder().endpoints(LocalPorts.url(port)).build())
                .toList();
        this.ycsb = new YcsbClient(
                number -> new EtcdRecords(clients.get(number % nodes).getKVClient()), context.cancellation());
    }

    @Override
    public Load createLoad(Measurement measurement, int round) {
        EtcdNumbers numbers = new EtcdNumbers(context.http());
        return switch (measurement.workload()) {
            case BATCH, LIST -> new BulkLoad(this, measurement, round, context.cancellation());
            case TXN, PREFIX, SNAPSHOT, FOLDER, FOLDER_MIX, FOLDER_SNAPSHOT, UNCACHED, GROUP, GROUP_SNAPSHOT ->
                new PrefixLoad(this, measurement, round, context.cancellation());
            case WATCH -> new WatchLoad(this, measurement, round, context.cancellation());
            case WAIT -> throw new IllegalArgumentException("etcd cannot wait for a snapshot.");
            case TRANSFER -> new TransferLoad(numbers, ports, measurement, context.cancellation());
            case HOT -> new HotKeyLoad(numbers, ports, measurement.connections(), context.cancellation());
            case YCSB_A, YCSB_B, YCSB_C, YCSB_D, YCSB_E, YCSB_F -> ycsb.createLoad(measurement);
            case LOCK ->
                new LockLoad(
                        number -> LockLoad.of(clients.get((round + number) % clients.size())),
                        measurement.connections(),
                        context.cancellation());
            case PUT, GET, SKEWED, MIX, CRUD ->
                measurement.subject() == Subject.ETCD
                        ? context.wrk(measurement, "etcd", ports, round)
                        : new EtcdGrpcLoad(
                                clients.stream().map(Client::getKVClient).toList(),
                                measurement,
                                round,
                                context.cancellation());
        };
    }

    @Override
    public void preload(DataSet data, int firstKey) {
        if (data.isYcsb()) {
            ycsb.preload(data);
        } else {
            new DataLoader(context, data, "etcd", BulkLoad.KEYS_PER_REQUEST, this).run(firstKey);
        }
    }

    @Override
    public Future<?> write(int node, List<String> keys, String value) {
        JsonArray puts = new JsonArray();
        String content = encoded(value);
        keys.forEach(key -> puts.add(new JsonObject()
                .put("request_put", new JsonObject().put("key", encoded(key)).put("value", content))));
        return call(node, "/v3/kv/txn", new JsonObject().put("success", puts))
                .expecting(response -> response.getJsonArray("responses").size() == keys.size());
    }

    @Override
    public Future<ListedKeys> list(int node, String prefix, Optional<String> after) {
        // Only digits follow the prefix, and they sort before the tilde.
        JsonObject range = new JsonObject()
                .put("key", encoded(after.map(key -> key + '\0').orElse(prefix)))
                .put("range_end", encoded(prefix + "~"))
                .put("limit", BulkLoad.KEYS_PER_REQUEST);
        return call(node, "/v3/kv/range", range).map(page -> {
            List<String> keys = page.getJsonArray("kvs", new JsonArray()).stream()
                    .map(entry -> decoded(((JsonObject) entry).getString("key")))
                    .toList();
            return new ListedKeys(
                    keys, page.getBoolean("more", false) ? Optional.of(keys.getLast()) : Optional.empty());
        });
    }

    @Override
    public Future<ListedKeys> snapshot(int node, String prefix) {
        return list(node, prefix, Optional.empty());
    }

    @Override
    public Future<ListedKeys> range(int node, String parent, String prefix) {
        return list(node, prefix, Optional.empty());
    }

    @Override
    public Future<?> writeAtomically(int node, List<String> keys, String value) {
        return write(node, keys, value);
    }

    @Override
    public Future<?> put(int node, String key, String value) {
        return call(node, "/v3/kv/put", JsonObject.of("key", encoded(key), "value", encoded(value)));
    }

    @Override
    public Future<HttpClientResponse> watch(int node, String prefix) {
        JsonObject range = JsonObject.of("key", encoded(prefix), "range_end", encoded(prefix + "~"));
        JsonObject request = JsonObject.of("create_request", range);
        return context.openStream(HttpMethod.POST, ports.get(node % ports.size()), "/v3/watch", request.toBuffer());
    }

    private Future<JsonObject> call(int node, String path, JsonObject content) {
        return context.http()
                .post(ports.get(node % ports.size()), path, content.toBuffer())
                .compose(response -> response.isOk()
                        ? Future.succeededFuture(response.json())
                        : Future.failedFuture("status " + response.status() + ": " + response.text()));
    }

    /**
     * Compacts the history between rounds, so that they do not bear that cost. Without compaction, etcd keeps
     * every old value.
     */
    @Override
    public void beforeRound() {
        Future<JsonObject> compacted = call(0, "/v3/kv/range", new JsonObject().put("key", encoded("-")))
                .compose(response -> call(
                        0,
                        "/v3/kv/compaction",
                        new JsonObject()
                                .put(
                                        "revision",
                                        response.getJsonObject("header").getString("revision"))
                                .put("physical", true)));
        // Ignore failures: etcd rejects a revision that is already compacted.
        context.await("Compacting etcd", TIMEOUT, compacted.otherwise(new JsonObject()));
    }

    /** Every node counts every leader, including the first. */
    @Override
    public long failovers() {
        return context.sumMetric(ports.subList(0, 1), "etcd_server_leader_changes_seen_total") - 1;
    }

    @Override
    public void close() {
        clients.forEach(Client::close);
        super.close();
    }
}
