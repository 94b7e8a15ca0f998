package io.trivet.benchmark.faults;

import io.trivet.benchmark.tools.EtcdProcess;
import io.trivet.local.tools.LocalHttpClient;
import io.trivet.local.tools.UserError;
import io.trivet.postgres.FileTrees;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** A temporary three-node etcd cluster, for comparison with Trivet. */
final class EtcdTarget implements FaultTarget {
    private final CounterStore store;
    private final LocalHttpClient http;
    private final String version;
    private final Path directory;
    private final List<EtcdProcess> nodes;

    private EtcdTarget(
            CounterStore store, LocalHttpClient http, String version, Path directory, List<EtcdProcess> nodes) {
        this.store = store;
        this.http = http;
        this.version = version;
        this.directory = directory;
        this.nodes = nodes;
    }

    static FaultTarget start(CounterStore store, LocalHttpClient http) {
        String version = EtcdProcess.version();
        try {
            Path directory = Files.createTempDirectory("trivet-faults-etcd").toRealPath();
            return new EtcdTarget(
                    store, http, version, directory, EtcdProcess.startCluster(directory, EtcdProcess.DEFAULT_NODES));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String title() {
        return version + ", three nodes with default timeouts";
    }

    @Override
    public List<EntryPoint> entryPoints() {
        return nodes.stream().map(EtcdTarget::entryPoint).toList();
    }

    private static EntryPoint entryPoint(EtcdProcess node) {
        return new EntryPoint(node.name(), node.port());
    }

    @Override
    public CounterStore store() {
        return store;
    }

    /** Any keys will do, because etcd has a single leader. */
    @Override
    public Future<List<String>> keys(String client, int count) {
        return Future.succeededFuture(IntStream.range(0, count)
                .mapToObj(number -> "strip/" + client + "/" + number)
                .toList());
    }

    @Override
    public List<String> faultRotation() {
        return List.of("pause leader", "pause follower", "kill leader", "kill follower");
    }

    @Override
    public Future<Fault> fault(String text) {
        String[] words = text.strip().split("\\s+");
        if (words.length != 2 || !Set.of("pause", "kill").contains(words[0])) {
            throw unknownFault(text);
        }
        return leader().map(leader -> {
            EtcdProcess node = nodes.stream()
                    .filter(candidate -> matches(words[1], entryPoint(candidate), leader))
                    .findFirst()
                    .orElseThrow(() -> unknownFault(text));
            String description = text + " (" + node.name() + ")";
            Set<EntryPoint> offline = Set.of(entryPoint(node));
            return words[0].equals("pause")
                    ? new Fault(description, text, offline, node.process()::pause, node.process()::unpause)
                    : new Fault(description, text, offline, node::kill, node::restart);
        });
    }

    private static boolean matches(String name, EntryPoint node, EntryPoint leader) {
        return switch (name) {
            case "leader" -> node.equals(leader);
            case "follower" -> !node.equals(leader);
            default -> node.name().equals(name);
        };
    }

    private static UserError unknownFault(String text) {
        return UserError.usage(
                "Invalid etcd fault '" + text + "'. Use 'pause' or 'kill' with leader, follower, e1, e2 or e3.");
    }

    private Future<EntryPoint> leader() {
        List<Future<Boolean>> answers =
                entryPoints().stream().map(this::isLeader).toList();
        return Future.join(answers)
                .transform(asked -> IntStream.range(0, nodes.size())
                        .filter(i ->
                                answers.get(i).succeeded() && answers.get(i).result())
                        .mapToObj(entryPoints()::get)
                        .findFirst()
                        .map(Future::succeededFuture)
                        .orElseGet(() -> Future.failedFuture("etcd has no leader")));
    }

    private Future<Boolean> isLeader(EntryPoint entryPoint) {
        return http.post(entryPoint.port(), "/v3/maintenance/status", Buffer.buffer("{}"))
                .map(response -> {
                    JsonObject json = response.json();
                    return json.getString("leader", "")
                            .equals(json.getJsonObject("header").getString("member_id"));
                });
    }

    @Override
    public Future<Boolean> isReady(EntryPoint entryPoint) {
        return http.isOk(entryPoint.port(), "/health");
    }

    @Override
    public Future<Boolean> isFullyRecovered() {
        List<Future<Boolean>> all = entryPoints().stream().map(this::isReady).toList();
        return Future.all(all).map(asked -> all.stream().allMatch(Future::result));
    }

    @Override
    public void close() {
        nodes.forEach(EtcdProcess::kill);
        try {
            FileTrees.delete(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
