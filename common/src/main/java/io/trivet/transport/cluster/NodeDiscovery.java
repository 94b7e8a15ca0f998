package io.trivet.transport.cluster;

import com.hazelcast.config.TcpIpConfig;
import io.trivet.settings.HostPort;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Some of the cluster's members by their names, which are looked up anew each time Hazelcast asks: when a session
 * begins, and every few seconds while it looks for a part of the cluster that it has lost. A name stands for all of its
 * addresses, as that of a headless Service of Kubernetes does; left to itself, Hazelcast takes the first one only.
 */
final class NodeDiscovery extends TcpIpConfig {
    private static final Logger LOG = LoggerFactory.getLogger(NodeDiscovery.class);

    /** Milliseconds in which a process that runs answers, however busy it is. */
    private static final int PROBE_TIMEOUT_MILLIS = 1_000;

    /** For so long whom the last session has met is asked too. Hazelcast itself remembers those that it has joined. */
    private static final long USE_KNOWN_NODES_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final List<HostPort> seedNodes;
    private final JoinAttempt attempt;
    private final long createdAtNanos = System.nanoTime();
    private final Set<String> unresolvedHosts = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean waited = new AtomicBoolean();

    /**
     * To found a cluster, Hazelcast wants the consent of everybody who takes a connection; and that a frozen process
     * does, but it never answers. So after an attempt that failed whoever is silent is left out, for as long as it is.
     */
    NodeDiscovery(List<HostPort> seedNodes, JoinAttempt attempt) {
        this.seedNodes = seedNodes;
        this.attempt = attempt;
    }

    /** On threads of Hazelcast that may wait for a name server, and for whoever is greeted. */
    @Override
    public List<String> getMembers() {
        List<HostPort> known =
                System.nanoTime() - createdAtNanos < USE_KNOWN_NODES_NANOS ? attempt.knownNodes() : List.of();
        List<HostPort> all = Stream.concat(seedNodes.stream(), known.stream())
                .flatMap(this::resolve)
                .distinct()
                .toList();
        awaitStartingNodes(all);
        List<HostPort> candidates = attempt.isRetry() ? Greeting.withoutFrozen(all, PROBE_TIMEOUT_MILLIS) : all;
        return candidates.stream().map(HostPort::toString).toList();
    }

    /**
     * Hazelcast opens its port seconds before it answers there. A mastership claim to such a node is dropped after 1.5
     * s, but its sender waits 10 s for the answer and rejects all other claims meanwhile. This node already answers
     * when Hazelcast asks for the seed nodes, so two nodes never wait for each other.
     */
    private void awaitStartingNodes(List<HostPort> seeds) {
        if (attempt.startupWaitMillis() > 0 && !waited.getAndSet(true)) {
            Greeting.awaitAnswers(seeds, attempt.startupWaitMillis());
        }
    }

    private Stream<HostPort> resolve(HostPort name) {
        try {
            InetAddress[] found = InetAddress.getAllByName(name.host());
            unresolvedHosts.remove(name.host());
            return Arrays.stream(found).map(address -> new HostPort(text(address), name.port()));
        } catch (UnknownHostException e) {
            // Nobody is there yet, or the name server is away: either may end. Said once, not at every look.
            if (unresolvedHosts.add(name.host())) {
                LOG.warn(
                        "'{}' of SEED_NODES has no address at the moment, and is looked up again and again",
                        name.host());
            }
            return Stream.empty();
        }
    }

    private static String text(InetAddress address) {
        String ip = address.getHostAddress();
        return address instanceof Inet6Address ? "[" + ip + "]" : ip;
    }
}
