package io.trivet.benchmark.faults;

import io.trivet.benchmark.tools.RaftProcess;
import io.trivet.benchmark.tools.RaftProduct;
import io.trivet.local.tools.UserError;
import io.trivet.postgres.FileTrees;
import io.trivet.support.LocalHttpClient;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** A temporary three-node cluster of etcd or Consul, for comparison with Trivet. */
final class RaftTarget implements FaultTarget {
    private final RaftProduct product;
    private final CounterStore store;
    private final LocalHttpClient http;
    private final String title;
    private final Path directory;
    private final List<RaftProcess> nodes;

    RaftTarget(RaftProduct product, LocalHttpClient loadHttp, LocalHttpClient adminHttp) {
        this.product = product;
        this.store = product == RaftProduct.ETCD ? new EtcdStore(loadHttp) : new ConsulStore(loadHttp);
        this.http = adminHttp;
        this.title = product.version() + ", 3 nodes";
        try {
            this.directory = Files.createTempDirectory("trivet-faults").toRealPath();
            this.nodes = RaftProcess.startCluster(product, directory, RaftProcess.DEFAULT_NODES);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String title() {
        return title;
    }

    @Override
    public List<EntryPoint> entryPoints() {
        return nodes.stream().map(RaftTarget::entryPoint).toList();
    }

    private static EntryPoint entryPoint(RaftProcess node) {
        return new EntryPoint(node.name(), node.port());
    }

    @Override
    public CounterStore store() {
        return store;
    }

    /** Any keys will do, because the cluster has a single leader. */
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
            RaftProcess node = nodes.stream()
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
        return UserError.usage("Invalid fault '" + text + "'. Use 'pause' or 'kill' with leader, follower or a name.");
    }

    private Future<EntryPoint> leader() {
        List<Future<Boolean>> answers =
                nodes.stream().map(node -> product.isLeader(http, node.port())).toList();
        return Future.join(answers)
                .transform(asked -> IntStream.range(0, nodes.size())
                        .filter(i ->
                                answers.get(i).succeeded() && answers.get(i).result())
                        .mapToObj(entryPoints()::get)
                        .findFirst()
                        .map(Future::succeededFuture)
                        .orElseGet(() -> Future.failedFuture("The cluster has no leader")));
    }

    @Override
    public Future<Boolean> isReady(EntryPoint entryPoint) {
        return http.isOk(entryPoint.port(), product.healthPath());
    }

    @Override
    public Future<Boolean> isFullyRecovered() {
        List<Future<Boolean>> all = entryPoints().stream().map(this::isReady).toList();
        return Future.all(all).map(asked -> all.stream().allMatch(Future::result));
    }

    @Override
    public void close() {
        nodes.forEach(RaftProcess::kill);
        try {
            FileTrees.delete(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
