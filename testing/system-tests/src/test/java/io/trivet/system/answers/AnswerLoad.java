package io.trivet.system.answers;

import static io.trivet.system.answers.AnswerClient.now;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.client.KeyView;
import io.trivet.client.TrivetClient;
import io.trivet.client.TrivetClientOptions;
import io.trivet.fixture.Waits;
import io.trivet.simulation.answer.WatchMirror;
import io.trivet.system.chaos.CheckedLoad;
import io.trivet.system.check.GuaranteeViolation;
import io.trivet.system.cluster.ClusterUnderTest;
import io.trivet.system.cluster.TestHttpClient.Request;
import io.trivet.system.support.ProgressLog;
import io.trivet.system.support.TimedWait;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/** Keeps watchers open beside a {@link FolderMix}, and checks all answers and all copies after each fault. */
public final class AnswerLoad implements AutoCloseable {
    private static final List<String> KINDS = List.of(
            "list",
            "values",
            "start",
            "end",
            "reverse",
            "delimiter",
            "after",
            "deleted",
            "count",
            "snapshot",
            "waiting snapshot",
            "304",
            "deletion",
            "export",
            "backup",
            "locks",
            "watch",
            "resumed watch",
            "view",
            "Consul's keys",
            "Consul's recurse",
            "Consul's blocking query");

    /** Shorter than the wait of a query, whose end would also reveal a change that it has slept through. */
    private static final Duration WAITER_LIMIT = Duration.ofSeconds(25);

    private static final Duration WATCHER_LIMIT = Duration.ofSeconds(120);

    private static final Duration OLDEST_ANSWER = Duration.ofMinutes(5);

    /** The time within which each mirror must become current. */
    private final Map<WatchMirror, Duration> mirrors = new LinkedHashMap<>();

    private final AnswerClient client;
    private final ClientThreads threads;
    private final KeyWriter writer;
    private final FolderMix mix;
    private final ProgressLog progress;
    private final String root;
    private final String histories;
    private final Duration waiterLimit;
    private long lastPollStart;
    private Optional<String> leaders = Optional.empty();

    /** @param clockError how far the clock of a leader may be from the test's */
    public AnswerLoad(
            ClusterUnderTest cluster, CheckedLoad.Options options, Duration clockError, ProgressLog progress) {
        this.progress = progress;
        root = options.prefix() + "keys/";
        histories = root + FolderMix.HISTORIES;
        waiterLimit = WAITER_LIMIT.plus(clockError);
        client = new AnswerClient(cluster, options);
        threads = new ClientThreads(2 * options.pace().pauseMillis());
        writer = new KeyWriter(client, new KeyStates(client, histories, clockError));
        mix = new FolderMix(threads, writer, root);
    }

    public void start() throws IOException {
        Files.createDirectories(client.options.files());
        command(HttpMethod.PUT, "/v1/history-rules?versions=2&prefix=" + histories);
        openView();
        mix.prepare(progress);
        addWaiters();
        addWatchers();
        threads.add(200, this::noteLeaderChange);
        threads.start();
    }

    private void command(HttpMethod method, String path) {
        int status = client.sendUntil(new Request(method, path, Map.of(), ""), any -> true)
                .status();
        assertTrue(status < 300 || status == 404 && method.equals(HttpMethod.DELETE), path + " got " + status);
    }

    private void openView() {
        TrivetClientOptions options = client.options.clientOptions(client.cluster.nodes());
        TrivetClient java = TrivetClient.create(client.loop.vertx(), options.setTimeout(AnswerClient.TIMEOUT));
        KeyView view = Waits.await("loading the view", WATCHER_LIMIT, java.view(root));
        mirrors.put(StreamWatcher.mirrorOf(view, root, client), WATCHER_LIMIT);
    }

    private void addWaiters() {
        FolderWaiter waiter =
                new FolderWaiter(client, ListTarget.of(root + "flat/").withValues());
        FolderWaiter consul = new FolderWaiter(client, ListTarget.of(root + "pairs/"));
        mirrors.put(waiter.mirror, waiterLimit);
        mirrors.put(consul.mirror, waiterLimit);
        threads.add(50, () -> waiter.awaitSnapshot("30s"));
        threads.add(50, consul::awaitConsul);
        for (ListTarget quiet :
                List.of(ListTarget.of(root + "tree/1").withFolders(), ListTarget.of(root + "@large0/1"))) {
            FolderWaiter impatient = new FolderWaiter(client, quiet);
            threads.addReader(200, () -> impatient.awaitSnapshot("300ms"));
        }
    }

    private void addWatchers() {
        addWatcher(ListTarget.of(root), 0, watcher -> watcher.follow(8_000));
        addWatcher(ListTarget.of(root + "@large1/").withValues(), 0, watcher -> watcher.follow(3_000));
        addWatcher(ListTarget.of(root + "flat/").withValues(), 0, watcher -> watcher.follow(3_000));
        // A new watch must not miss the changes right after its start. During a check, its list would hide such a loss.
        addWatcher(ListTarget.of(root + "tree/"), 0, watcher -> {
            if (!threads.areWritersStopped()) {
                watcher.forgetId();
            }
            watcher.follow(3_000);
        });
        // A node notices a slow reader only after megabytes of events. JSON needs six bytes for a control character.
        String bulky = client.options.prefix() + "bulky/";
        String value = "\u0001".repeat(4_000);
        threads.addWriter(
                250,
                () -> writer.write(ThreadLocalRandom.current()
                        .ints(10, 0, 300)
                        .distinct()
                        .mapToObj(i -> KeyWriter.put(bulky + i, value))
                        .toList()));
        addWatcher(ListTarget.of(bulky).withValues(), 500, watcher -> watcher.follow(60_000));
    }

    private void addWatcher(ListTarget query, long millisPerEvent, Consumer<StreamWatcher> step) {
        StreamWatcher watcher = new StreamWatcher(
                client,
                query,
                () -> TimedWait.sleep(Duration.ofMillis(threads.areWritersStopped() ? 0 : millisPerEvent)));
        mirrors.put(watcher.mirror, WATCHER_LIMIT);
        threads.add(50, () -> step.accept(watcher));
    }

    /** Asks always the same node, because nodes learn of a change at different times. */
    private void noteLeaderChange() {
        long start = now();
        Optional<String> current = client.loop
                .submit(() -> client.http.send(client.cluster.nodes().getFirst(), Request.get("/v1/routing")))
                .map(answer -> Optional.of(
                        new JsonObject(answer.content()).getJsonArray("leaders").encode()))
                .otherwise(Optional.empty())
                .await();
        if (leaders.isPresent() && current.isPresent() && !current.equals(leaders)) {
            client.record(check -> check.addLeaderChange(lastPollStart, now()));
        }
        leaders = current;
        lastPollStart = start;
    }

    /** Call this after each fault. It stops the writers until all answers are judged and all copies are current. */
    public void check() {
        threads.withoutWriters(() -> {
            long stopped = now();
            mirrors.forEach(this::awaitCurrent);
            client.record(check -> check.forgetBefore(stopped - OLDEST_ANSWER.toMillis()));
            progress.log("All copies are current after %,d ms.", now() - stopped);
        });
    }

    private void awaitCurrent(WatchMirror mirror, Duration limit) {
        Optional<String> lag = TimedWait.poll(limit, Duration.ofMillis(100), () -> lagOf(mirror), Optional::isEmpty);
        if (lag.isPresent()) {
            throw new GuaranteeViolation("A watcher has not become current: %s", lag.get());
        }
    }

    /** Looks beyond the short TTLs, so that a watcher must also learn of the last expiries. */
    private Optional<String> lagOf(WatchMirror mirror) {
        threads.check();
        synchronized (client) {
            client.check.judge().ifPresent(violation -> {
                throw new GuaranteeViolation("%s", violation);
            });
            return mirror.difference(now() + Duration.ofHours(1).toMillis());
        }
    }

    /** Also erases the histories, which would outlast the deletion of their keys. Returns a summary. */
    public String stopAndVerify() {
        check();
        threads.close();
        command(HttpMethod.DELETE, "/v1/history-rules?prefix=" + histories);
        mix.folders.get(histories).forEach(key -> command(HttpMethod.DELETE, "/v1/history/" + key));
        return toString();
    }

    /** Returns the kinds of which no answer was judged during a change of leader. */
    public List<String> missingKinds() {
        synchronized (client) {
            return client.counts.missing(KINDS);
        }
    }

    @Override
    public String toString() {
        synchronized (client) {
            return client.counts.toString();
        }
    }

    @Override
    public void close() {
        threads.close();
        client.loop.close();
    }
}
