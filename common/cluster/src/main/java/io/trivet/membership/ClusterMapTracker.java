package io.trivet.membership;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.ClusterMapCodec;
import io.trivet.core.upgrade.Release;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the newest chosen cluster map that this node has seen, and fetches newer maps. The first map binds the node to
 * its cluster for good.
 *
 * <p>Use this class on the main event loop. Only {@link #newest} and {@link #version} are thread-safe.
 */
public final class ClusterMapTracker {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterMapTracker.class);

    private final Release release;
    private final List<Consumer<ClusterMap>> listeners = new ArrayList<>();
    private volatile Optional<ClusterMap> newest = Optional.empty();
    private boolean fetching;
    private boolean foreignMapLogged;

    /** Sends a request to a node that has the map. */
    @FunctionalInterface
    public interface MapSource {
        Future<RpcResponse.NewestMap> send(RpcRequest.GetMap request);
    }

    public ClusterMapTracker(Release release) {
        this.release = release;
    }

    /** Returns the release of this node, which decides which maps it may use. */
    public Release release() {
        return release;
    }

    /** Calls the listener with the current map, if any, and then with every newer map. */
    public void onNewer(Consumer<ClusterMap> listener) {
        listeners.add(listener);
        newest.ifPresent(listener);
    }

    public Optional<ClusterMap> newest() {
        return newest;
    }

    public long version() {
        return newest.map(ClusterMap::version).orElse(0L);
    }

    /** Adopts the map if it is newer and belongs to this cluster. Pass only maps that have been chosen. */
    public void offer(ClusterMap map) {
        if (!release.fits(map.clusterVersion())) {
            // This node cannot write the formats of that version. The HeartbeatFilter decides whether it must exit.
            return;
        }
        if (newest.isPresent() && !newest.get().clusterId().equals(map.clusterId())) {
            logForeignMap(map);
        } else if (map.version() > version()) {
            newest = Optional.of(map);
            listeners.forEach(listener -> listener.accept(map));
        }
    }

    /** Logs only once, because the other cluster publishes its map repeatedly. */
    private void logForeignMap(ClusterMap map) {
        if (!foreignMapLogged) {
            foreignMapLogged = true;
            LOG.warn(
                    "Ignoring a map of cluster {}: this node belongs to cluster {}",
                    map.clusterId(),
                    newest.orElseThrow().clusterId());
        }
    }

    /** Handles a published map or diff. If a diff does not apply, a later heartbeat triggers {@link #fetchIfNewer}. */
    public void receivePublished(Buffer body) {
        try {
            ClusterMapCodec.decodeUpdate(body.getBytes(), newest).ifPresent(this::offer);
        } catch (IllegalArgumentException malformed) {
            LOG.debug("Dropped a malformed cluster map: {}", malformed.getMessage());
        }
    }

    /** Fetches the map from a node that reports a newer version. At most one fetch runs at a time. */
    public void fetchIfNewer(long version, MapSource source) {
        if (version > version() && !fetching) {
            fetching = true;
            source.send(new RpcRequest.GetMap()).onComplete(fetched -> {
                fetching = false;
                if (fetched.succeeded()) {
                    fetched.result().map().ifPresent(this::offer);
                }
            });
        }
    }
}
