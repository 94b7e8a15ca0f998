package io.trivet.transport.cluster;

import com.hazelcast.config.TcpIpConfig;
import io.trivet.settings.HostPort;
import io.trivet.transport.port.TlsHandshake;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells Hazelcast the addresses of the seed nodes. Hazelcast asks when it joins, and every few seconds while it looks
 * for a split-off part of the cluster.
 *
 * <p>Host names are resolved each time, to all their addresses, as a headless Kubernetes Service requires. Hazelcast
 * alone would use only the first address.
 *
 * <p>To form a cluster, Hazelcast needs an answer from every node that accepts a connection. A frozen node accepts
 * connections but never answers. So after a failed attempt, nodes are left out for as long as they are frozen.
 */
public final class NodeDiscovery extends TcpIpConfig {
    private static final Logger LOG = LoggerFactory.getLogger(NodeDiscovery.class);

    /** A running node answers within this time, however busy it is. */
    private static final int PROBE_TIMEOUT_MILLIS = 1_000;

    /** Both sides of a connection between Hazelcast members send these bytes first. */
    private static final byte[] HANDSHAKE = "HZC".getBytes(StandardCharsets.US_ASCII);

    /** The kernel accepts a connection at once, however busy the node is. */
    private static final int CONNECT_TIMEOUT_MILLIS = 300;

    private final List<HostPort> seedNodes;
    private final boolean usesTls;
    private final JoinAttempt attempt;

    private final Set<String> unresolvedHosts = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean waited = new AtomicBoolean();

    NodeDiscovery(List<HostPort> seedNodes, boolean usesTls, JoinAttempt attempt) {
        this.seedNodes = seedNodes;
        this.usesTls = usesTls;
        this.attempt = attempt;
    }

    /** Runs on Hazelcast threads that may block for DNS lookups and probes. */
    @Override
    public List<String> getMembers() {
        List<HostPort> all =
                seedNodes.stream().flatMap(this::resolve).distinct().toList();
        awaitStartingNodes(all);
        List<HostPort> candidates = attempt.isRetry() ? withoutFrozen(all, usesTls, PROBE_TIMEOUT_MILLIS) : all;
        return candidates.stream().map(HostPort::toString).toList();
    }

    /**
     * Hazelcast opens its port seconds before it answers there. Such a node drops a mastership claim after 1.5 s. The
     * sender still waits 10 s for the answer, and rejects all other claims meanwhile. This node already answers when
     * Hazelcast asks for the seed nodes, so two nodes never wait for each other.
     */
    private void awaitStartingNodes(List<HostPort> seeds) {
        if (attempt.startupWaitMillis() > 0 && !waited.getAndSet(true)) {
            probe(seeds, usesTls, CONNECT_TIMEOUT_MILLIS, attempt.startupWaitMillis());
        }
    }

    private Stream<HostPort> resolve(HostPort name) {
        List<HostPort> found = addressesOf(name).toList();
        if (!found.isEmpty()) {
            unresolvedHosts.remove(name.host());
        } else if (unresolvedHosts.add(name.host())) {
            // The node may not exist yet, or DNS may be down. Both are temporary, so warn only once.
            LOG.warn("Cannot resolve '{}' from SEED_NODES. The lookup will be retried.", name.host());
        }
        return found.stream();
    }

    static Stream<HostPort> addressesOf(HostPort name) {
        try {
            return Arrays.stream(InetAddress.getAllByName(name.host()))
                    .map(address -> new HostPort(formatIp(address), name.port()));
        } catch (UnknownHostException e) {
            return Stream.empty();
        }
    }

    private static String formatIp(InetAddress address) {
        String ip = address.getHostAddress();
        return address instanceof Inet6Address ? "[" + ip + "]" : ip;
    }

    /**
     * Removes the nodes that do not answer in time. A node that refuses the connection stays in the list: Hazelcast
     * does not wait for it, and notices when it starts.
     *
     * @param timeoutMillis the limit for connecting, and again for the answer
     */
    public static List<HostPort> withoutFrozen(List<HostPort> nodes, boolean usesTls, int timeoutMillis) {
        return probe(nodes, usesTls, timeoutMillis, timeoutMillis);
    }

    private static List<HostPort> probe(
            List<HostPort> nodes, boolean usesTls, int connectTimeoutMillis, int timeoutMillis) {
        List<CompletableFuture<Optional<HostPort>>> probes = nodes.stream()
                .map(node -> CompletableFuture.supplyAsync(
                        () -> Optional.of(node)
                                .filter(each -> !blocksJoin(each, usesTls, connectTimeoutMillis, timeoutMillis)),
                        NodeDiscovery::runOnNewThread))
                .toList();
        // Start all probes before waiting for the first one.
        return probes.stream().flatMap(answer -> answer.join().stream()).toList();
    }

    private static void runOnNewThread(Runnable task) {
        Thread thread = new Thread(task, "trivet-discovery-probe");
        thread.setDaemon(true);
        thread.start();
    }

    /** A running node echoes the probe. A frozen one accepts the connection but is silent. */
    private static boolean blocksJoin(HostPort node, boolean usesTls, int connectTimeoutMillis, int timeoutMillis) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(node.host(), node.port()), connectTimeoutMillis);
            socket.setSoTimeout(timeoutMillis);
            socket.getOutputStream().write(usesTls ? TlsHandshake.probe() : HANDSHAKE);
            byte[] answer = socket.getInputStream().readNBytes(HANDSHAKE.length);
            boolean needsTls = !usesTls && answer.length > 0 && answer[0] == TlsHandshake.ALERT_RECORD;
            if (needsTls) {
                LOG.warn("Cannot join {}, because it uses TLS. Set CLUSTER_CERTS on this node and restart it.", node);
            }
            return needsTls;
        } catch (SocketTimeoutException silent) {
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    /**
     * The inputs that differ between attempts to join.
     *
     * @param isRetry whether the previous attempt failed
     * @param startupWaitMillis how long to wait for nodes that have opened their port but do not answer yet
     */
    record JoinAttempt(boolean isRetry, int startupWaitMillis) {}
}
