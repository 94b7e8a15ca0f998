package io.trivet.benchmark.system;

import io.trivet.benchmark.system.ProcessStatistics.ProcessKind;
import io.trivet.benchmark.tools.RaftProcess;
import io.trivet.benchmark.tools.RaftProduct;
import io.trivet.local.tools.UserError;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A cluster of etcd or Consul. Like Trivet, it syncs each write before it responds. */
abstract class RaftSystem implements SystemUnderTest {
    static final Duration TIMEOUT = Duration.ofSeconds(60);

    final BenchmarkContext context;
    final List<Integer> ports;
    private final List<RaftProcess> nodes;
    private final ProcessKind kind;

    /** Starts the nodes, and waits until they are ready. */
    RaftSystem(BenchmarkContext context, RaftProduct product, int count, String... options) {
        this.context = context;
        this.kind = ProcessKind.valueOf(product.name());
        this.nodes = RaftProcess.startCluster(product, context.directory().path(), count, options);
        this.ports = nodes.stream().map(RaftProcess::port).toList();
        try {
            if (!context.awaitReady(ports, product.healthPath(), TIMEOUT)) {
                throw new UserError(kind.title() + " was not ready within " + TIMEOUT.toSeconds() + " s:\n"
                        + nodes.get(0).logTail());
            }
        } catch (RuntimeException e) {
            nodes.forEach(RaftProcess::close);
            throw e;
        }
    }

    @Override
    public Map<ProcessKind, List<Long>> processes() {
        return Map.of(kind, nodes.stream().map(node -> node.process().pid()).toList());
    }

    @Override
    public List<List<Long>> machines() {
        return nodes.stream().map(node -> List.of(node.process().pid())).toList();
    }

    @Override
    public DiskUsage diskUsage() {
        return DiskUsage.of(nodes.stream()
                .map(node -> context.directory().resolve(node.name()).toFile())
                .toList());
    }

    @Override
    public void close() {
        nodes.forEach(RaftProcess::close);
    }
}
