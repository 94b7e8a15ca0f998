package io.trivet.simulation.scenario;

import io.trivet.core.backup.BackupDriver;
import io.trivet.core.backup.BackupRequest;
import io.trivet.core.backup.BackupRequest.Step;
import io.trivet.core.backup.BackupRequestHandler;
import io.trivet.core.backup.BackupResponse;
import io.trivet.core.backup.BackupSettings;
import io.trivet.core.backup.BackupSink;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.ListedKey;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.fixture.SimScheduler;
import io.trivet.fixture.SimWallClock;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** Runs a real {@link BackupDriver} for partition 0. The script can pause it, and chooses the worker that it asks. */
final class ScriptedBackup implements BackupSink {
    private final ScriptedCluster cluster;
    private final SimScheduler time;
    private final Map<Integer, BackupRequestHandler> handlers = new HashMap<>();
    private final List<BackupRequest> sent = new ArrayList<>();
    private final Map<String, String> values = new TreeMap<>();
    private final Promise<Void> resumed = Promise.promise();
    private final Class<? extends Step> pauseBefore;
    private final Future<BackupDriver.Result> result;
    private int worker;

    ScriptedBackup(ScriptedCluster cluster, int worker, String prefix, Class<? extends Step> pauseBefore) {
        this.cluster = cluster;
        this.time = new SimScheduler(cluster.time(), 0, SimWallClock.exact());
        this.worker = worker;
        this.pauseBefore = pauseBefore;
        BackupDriver driver = new BackupDriver(
                new UUID(0, 1), Bytes.utf8(prefix), 1, this::send, this, time, BackupSettings.DEFAULTS);
        this.result = driver.run();
        cluster.run(50);
    }

    private Future<BackupResponse> send(BackupRequest request, long timeoutMillis) {
        sent.add(request);
        return pauseBefore.isInstance(request.step())
                ? resumed.future().compose(any -> deliver(worker, request))
                : deliver(worker, request);
    }

    private Future<BackupResponse> deliver(int to, BackupRequest request) {
        return handlers.computeIfAbsent(to, this::newHandler).handle(request);
    }

    private BackupRequestHandler newHandler(int number) {
        return new BackupRequestHandler(
                time,
                LimitRegistry.unread(),
                () -> Optional.of(cluster.worker(number).replica()),
                BackupRequestHandler.DEFAULT_OUTDATED_BYTES);
    }

    void repeatFirstRequest(int to) {
        deliver(to, sent.get(0));
    }

    /** Sends all further requests to this worker. */
    void routeTo(int number) {
        worker = number;
        cluster.run(500);
    }

    void resume() {
        resumed.complete();
        cluster.run(500);
    }

    /** Returns a violation unless the backup completes with exactly these keys and values. */
    Optional<String> check(Map<String, String> expected) {
        cluster.run(1_000);
        if (!result.succeeded()) {
            return Optional.of("a backup has not completed");
        }
        return values.equals(expected)
                ? Optional.empty()
                : Optional.of("a backup has " + values + " instead of " + expected);
    }

    @Override
    public void copied(int partition, List<ListedKey> page) {
        updated(partition, page, List.of());
    }

    /** No script has a page after an update of its keys. */
    @Override
    public void updated(int partition, List<ListedKey> changed, List<Bytes> deleted) {
        for (ListedKey item : changed) {
            values.put(item.key().text(), item.value().orElseThrow().text());
        }
        deleted.forEach(key -> values.remove(key.text()));
    }

    @Override
    public void discard(int partition) {
        values.clear();
    }

    @Override
    public Future<Void> ready() {
        return Future.succeededFuture();
    }
}
