package io.trivet.deploy.availability;

import io.trivet.deploy.availability.LocalHttpClient.Request;
import io.trivet.deploy.tools.LocalPorts;
import io.trivet.deploy.tools.UserError;
import io.trivet.postgres.FileTrees;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Three processes of etcd, in a temporary directory and on free ports; they end with this. */
final class EtcdTarget implements FaultTarget {
    private static final int NODES = 3;
    /** Below those that the system hands out by itself: a node that is started again would find its port taken. */
    private static final int LOWEST_PORT = 13_000;

    private static final int HIGHEST_PORT = 18_000;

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
        List<Integer> ports = freePorts();
        String cluster = IntStream.range(0, NODES)
                .mapToObj(i -> EtcdProcess.peer(name(i), ports.get(NODES + i)))
                .collect(Collectors.joining(","));
        try {
            Path directory = Files.createTempDirectory("strip-etcd").toRealPath();
            List<EtcdProcess> nodes = IntStream.range(0, NODES)
                    .mapToObj(i -> new EtcdProcess(
                            new FaultTarget.EntryPoint(name(i), ports.get(i)),
                            ports.get(NODES + i),
                            directory,
                            cluster))
                    .toList();
            return new EtcdTarget(store, http, version, directory, nodes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String name(int index) {
        return "e" + (index + 1);
    }

    private static List<Integer> freePorts() {
        return ThreadLocalRandom.current()
                .ints(LOWEST_PORT, HIGHEST_PORT)
                .distinct()
                .filter(LocalPorts::isFree)
                .limit(2 * NODES)
                .boxed()
                .toList();
    }

    @Override
    public String title() {
        return version + ", three nodes with the times that it has by default";
    }

    @Override
    public List<FaultTarget.EntryPoint> entryPoints() {
        return nodes.stream().map(EtcdProcess::at).toList();
    }

    @Override
    public CounterStore store() {
        return store;
    }

    /** One leads all of them. */
    @Override
    public Future<List<String>> keys(String client, int count) {
        return Future.succeededFuture(IntStream.range(0, count)
                .mapToObj(number -> "strip/" + client + "/" + number)
                .toList());
    }

    // ---------------------------------------------------------------- faults

    @Override
    public List<String> faultRotation() {
        return List.of("pause leader", "pause follower", "kill leader", "kill follower");
    }

    @Override
    public Future<FaultTarget.Fault> fault(String text) {
        String[] words = text.strip().split("\\s+");
        if (words.length != 2 || !Set.of("pause", "kill").contains(words[0])) {
            throw unknownFault(text);
        }
        return leader().map(leader -> {
            EtcdProcess node = first(which(words[1], leader), text);
            String full = text + " (" + node.at().name() + ")";
            Set<FaultTarget.EntryPoint> away = Set.of(node.at());
            return words[0].equals("pause")
                    ? new FaultTarget.Fault(full, text, away, node::pause, node::unpause)
                    : new FaultTarget.Fault(full, text, away, node::kill, node::start);
        });
    }

    private static Predicate<FaultTarget.EntryPoint> which(String name, FaultTarget.EntryPoint leader) {
        return switch (name) {
            case "leader" -> leader::equals;
            case "follower" -> Predicate.not(leader::equals);
            default -> entryPoint -> entryPoint.name().equals(name);
        };
    }

    private EtcdProcess first(Predicate<FaultTarget.EntryPoint> which, String text) {
        return nodes.stream().filter(node -> which.test(node.at())).findFirst().orElseThrow(() -> unknownFault(text));
    }

    private static UserError unknownFault(String text) {
        return UserError.usage(
                "A fault of etcd is 'pause' or 'kill' and 'leader', 'follower', 'e1', 'e2' or 'e3', not '" + text
                        + "'.");
    }

    private Future<FaultTarget.EntryPoint> leader() {
        List<Future<Boolean>> answers =
                entryPoints().stream().map(this::isLeader).toList();
        return Future.join(answers)
                .transform(asked -> IntStream.range(0, NODES)
                        .filter(i ->
                                answers.get(i).succeeded() && answers.get(i).result())
                        .mapToObj(entryPoints()::get)
                        .findFirst()
                        .map(Future::succeededFuture)
                        .orElseGet(() -> Future.failedFuture("no node of etcd says that it leads")));
    }

    private Future<Boolean> isLeader(FaultTarget.EntryPoint entryPoint) {
        Request request = new Request(HttpMethod.POST, "/v3/maintenance/status", Map.of(), Buffer.buffer("{}"));
        return http.send(entryPoint, request).map(response -> {
            JsonObject json = response.json();
            return json.getString("leader", "")
                    .equals(json.getJsonObject("header").getString("member_id"));
        });
    }

    // ---------------------------------------------------------------- health and end

    @Override
    public Future<Boolean> isReady(FaultTarget.EntryPoint entryPoint) {
        return http.isOk(entryPoint, "/health");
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
