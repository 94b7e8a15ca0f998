package io.trivet.system.rest;

import static io.trivet.system.rest.HttpCall.batch;
import static io.trivet.system.rest.LoadData.KIB;
import static io.trivet.system.rest.LoadData.MIB;
import static io.trivet.system.rest.LoadData.RANDOM;
import static io.trivet.system.rest.LoadData.anyOf;
import static io.trivet.system.rest.LoadData.keys;
import static io.trivet.system.rest.LoadData.newKey;
import static io.trivet.system.rest.LoadData.noise;
import static io.trivet.system.rest.LoadData.put;

import io.trivet.system.rest.LoadClients.Crowd;
import io.trivet.system.support.TimedWait;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Loads whose clients leave early, or do not read. */
final class RudeLoads {
    static final ExtremeLoad BATCHES = ExtremeLoad.of("abandoned-batches", RudeLoads::abandonedBatches);
    static final ExtremeLoad SNAPSHOTS = ExtremeLoad.of("abandoned-snapshots", RudeLoads::abandonedSnapshots);
    static final ExtremeLoad UPLOADS = ExtremeLoad.of("abandoned-uploads", RudeLoads::abandonedUploads);

    static final List<ExtremeLoad> ALL = List.of(
            BATCHES.essential(),
            SNAPSHOTS.essential(),
            ExtremeLoad.of("hasty-lists", RudeLoads::hastyLists).essential(),
            UPLOADS.essential(),
            ExtremeLoad.of("abandoned-waits", RudeLoads::abandonedWaits).essential(),
            ExtremeLoad.of("slow-readers", RudeLoads::slowReaders));

    private static final int FLOOD_CONNECTIONS = 200;
    private static final int HANG_UP_MILLIS = 50;
    private static final int CONSUL_PORT_OFFSET = 500;

    private RudeLoads() {}

    /** The requests are encoded in advance, because the clients must be faster than the node. */
    private static void abandonedBatches(LoadRun run) {
        List<byte[]> batches = Stream.generate(() ->
                        batch(1_000, () -> put(newKey(run.prefix()))).bytes())
                .limit(30)
                .toList();
        run.clients().flood(hangingUp(run, () -> anyOf(batches)), bystander(run));
    }

    private static void abandonedSnapshots(LoadRun run) {
        List<String> keys = keys(run.prefix(), 500);
        byte[] snapshot = HttpCall.of("GET /v1/kv?consistency=snapshot&values=true&prefix=" + run.prefix())
                .bytes();
        run.clients().fill(keys, LoadData::put);
        run.clients()
                .flood(
                        hangingUp(run, () -> snapshot),
                        run.clients().crowd(4, () -> batch(100, () -> put(anyOf(keys)))));
    }

    private static void hastyLists(LoadRun run) {
        HttpCall list = HttpCall.of("GET /v1/kv?values=true&timeout=100ms&prefix=" + run.prefix());
        run.clients().fill(keys(run.prefix(), 10_000), LoadData::put);
        run.clients().flood(run.clients().crowd(FLOOD_CONNECTIONS, () -> list.to(floodedPort(run))), bystander(run));
    }

    private static Crowd hangingUp(LoadRun run, Supplier<byte[]> request) {
        return new Crowd(FLOOD_CONNECTIONS, () -> run.rude().abandon(floodedPort(run), request.get(), HANG_UP_MILLIS));
    }

    private static int floodedPort(LoadRun run) {
        return run.cluster().ports().get(0);
    }

    /** Only a late operation starts a failover, so the flooded worker must get some from another node. */
    private static Crowd bystander(LoadRun run) {
        int port = run.cluster().ports().get(1);
        return run.clients()
                .crowd(
                        1,
                        () -> HttpCall.of("PUT /v1/kv/" + newKey(run.prefix()), "x")
                                .to(port));
    }

    private static void abandonedUploads(LoadRun run) {
        run.clients().flood(new Crowd(48, () -> {
            HttpCall upload = RANDOM.nextBoolean()
                    ? HttpCall.of("PUT /v1/kv/" + newKey(run.prefix()), noise(MIB))
                    : batch(100, () -> put(newKey(run.prefix()), 8 * KIB));
            byte[] whole = upload.bytes();
            int length = anyOf(List.of(50, whole.length / 2, whole.length - 1, whole.length));
            return run.rude().abandon(anyOf(run.cluster().ports()), Arrays.copyOf(whole, length), soonOrWithin(500));
        }));
    }

    private static void abandonedWaits(LoadRun run) {
        run.clients().flood(new Crowd(64, () -> run.rude().abandon(anyWait(run), soonOrWithin(100))));
    }

    private static HttpCall anyWait(LoadRun run) {
        String key = newKey(run.prefixOrGroup());
        int consul = anyOf(run.cluster().ports()) + CONSUL_PORT_OFFSET;
        return anyOf(List.of(
                HttpCall.of("GET /v1/watch?heartbeat=500ms&prefix=" + key),
                HttpCall.of("HEAD /v1/watch?prefix=" + key),
                HttpCall.of("GET /v1/kv/" + key + "?wait=30s"),
                HttpCall.of("GET /v1/kv?consistency=snapshot&wait=30s&prefix=" + key),
                HttpCall.of("GET /v1/locks/job?wait=30s&prefix=" + key),
                HttpCall.of("POST /v1/locks/job?wait=30s&lease=1s&prefix=" + run.prefix()),
                HttpCall.of("GET /v1/kv/" + key + "?index=1&wait=50s").to(consul),
                HttpCall.of("GET /v1/kv/" + key + "?recurse&index=1&wait=50s").to(consul)));
    }

    private static int soonOrWithin(int millis) {
        return RANDOM.nextBoolean() ? 0 : RANDOM.nextInt(millis);
    }

    private static void slowReaders(LoadRun run) {
        List<String> keys = keys(run.prefix(), 7);
        keys.forEach(key -> run.awaitSuccess(() -> HttpCall.of("PUT /v1/kv/" + key, noise(MIB))));
        List<byte[]> requests = List.of(
                pipelined(HttpCall.of("GET /v1/kv/" + keys.get(0))),
                pipelined(HttpCall.of("GET /v1/kv?values=true&prefix=" + run.prefix())),
                batch(keys.stream().map(LoadData::get)).bytes());
        run.clients().repeat(600, 32, () -> run.rude().hold(anyOf(run.cluster().ports()), anyOf(requests)));
        TimedWait.sleep(LoadClients.FLOOD_TIME);
    }

    private static byte[] pipelined(HttpCall call) {
        return new String(call.bytes(), StandardCharsets.UTF_8).repeat(8).getBytes(StandardCharsets.UTF_8);
    }
}
