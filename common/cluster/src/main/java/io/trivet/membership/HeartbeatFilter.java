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

    /** A single sender may only have missed a finalization. Several seconds of heartbeats show that none took place. */
    static final int MAX_OLDER_HEARTBEATS = 20;

    private final Release own;
    private final Supplier<Optional<ClusterMap>> map;
    private final Consumer<String> exit;

    private boolean foreignNodeLogged;
    private Optional<String> lastRefused = Optional.empty();
    private int olderHeartbeats;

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
        boolean senderIsTooOld = sender.release().highest() < own.lowest();
        if (!own.fits(version)) {
            boolean certain = version > own.highest() || senderIsTooOld || ++olderHeartbeats >= MAX_OLDER_HEARTBEATS;
            if (certain && sender.release().fits(version)) {
                exit.accept(
                        own.explainMisfit("this node", version, sender.release().name()));
            }
            return false;
        }
        if (senderIsTooOld || !sender.release().fits(version)) {
            logRefusal(sender, Math.max(version, own.lowest()));
            return false;
        }
        if (version != Release.NO_CLUSTER) {
            olderHeartbeats = 0;
        }
        lastRefused = lastRefused.filter(name -> !name.equals(sender.name()));
        return true;
    }

    /** A refused node repeats its header. */
    private void logRefusal(Heartbeat.Header sender, int version) {
        if (!lastRefused.equals(Optional.of(sender.name()))) {
            lastRefused = Optional.of(sender.name());
            LOG.warn("Refusing a node: {}", sender.release().explainMisfit(sender.name(), version, own.name()));
        }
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
