package io.trivet.membership;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.upgrade.Release;
import io.trivet.transport.message.Heartbeat;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides by a heartbeat's header whether its sender and this node belong together. */
final class HeartbeatFilter {
    private static final Logger LOG = LoggerFactory.getLogger(HeartbeatFilter.class);

    private final Release own;
    private final Supplier<Optional<ClusterMap>> map;
    private final Consumer<String> exit;

    private boolean foreignNodeLogged;

    /** @param exit gets the reason if this node does not fit the cluster */
    HeartbeatFilter(Release own, Supplier<Optional<ClusterMap>> map, Consumer<String> exit) {
        this.own = own;
        this.map = map;
        this.exit = exit;
    }

    boolean admits(Heartbeat.Header sender) {
        Optional<Heartbeat.Cluster> known = map.get().map(Heartbeat.Cluster::of);
        if (known.isPresent()
                && sender.cluster().isPresent()
                && !known.get().id().equals(sender.cluster().get().id())) {
            logForeignNode(sender);
            return false;
        }
        // Either node may have missed a finalization, and the cluster version never falls.
        int version = Math.max(versionOf(known), versionOf(sender.cluster()));
        boolean senderFits = sender.release().fits(version);
        if (senderFits && !own.fits(version)) {
            exit.accept(own.explainMisfit("this node", version, sender.release().name()));
        } else if (!senderFits && own.fits(version)) {
            LOG.warn("Refusing a node: {}", sender.release().explainMisfit(sender.name(), version, own.name()));
        }
        return senderFits && own.fits(version);
    }

    private static int versionOf(Optional<Heartbeat.Cluster> cluster) {
        return cluster.map(Heartbeat.Cluster::version).orElse(Release.NO_CLUSTER);
    }

    private void logForeignNode(Heartbeat.Header sender) {
        if (!foreignNodeLogged) {
            foreignNodeLogged = true;
            LOG.warn(
                    "Ignoring {}: it belongs to another cluster ({}). Give it another CLUSTER_NAME or an empty"
                            + " database.",
                    sender.name(),
                    sender.cluster().orElseThrow().id());
        }
    }
}
