package io.trivet.simulation.node;

import io.trivet.controller.ControllerVerticle;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.limit.LimitName;
import io.trivet.core.link.LinkSettings;
import io.trivet.core.listing.LaneKeyListing;
import io.trivet.core.watch.WatchFeed;
import io.trivet.node.ClusterNode;
import io.trivet.settings.Configuration;
import io.trivet.settings.SettingGroup;
import io.trivet.simulation.run.RunProfile;
import io.trivet.simulation.run.SeededRandom;
import io.trivet.worker.WorkerVerticle;
import io.trivet.worker.role.LaneEnvironment;
import io.trivet.worker.role.Worker;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads the real settings for the nodes of one run. Most runs then shorten the time limits and shrink the buffers. */
final class NodeSettings {
    private static final List<SettingGroup> GROUPS = Stream.concat(
                    WorkerVerticle.settings().stream(), ControllerVerticle.settings().stream())
            .distinct()
            .toList();
    private static final long STALL_MILLIS = 60;
    private static final long RECONNECT_MILLIS = 15;
    private static final int TINY_BACKUP_BYTES = 400;

    private final RunProfile profile;
    private final boolean hasZones;
    private final boolean backupsOverflow;
    private final WatchFeed.Limits watchLimits;
    private final int listPageBytes;
    private final JsonObject json;
    private final SmallLimits smallLimits;
    private LinkSettings links = LinkSettings.DEFAULTS;

    NodeSettings(RunProfile profile, SeededRandom random, SmallLimits smallLimits) {
        this.profile = profile;
        this.smallLimits = smallLimits;
        this.hasZones = profile.kind() == RunProfile.Kind.HEALING && random.oneIn(3);
        this.backupsOverflow = random.oneIn(5);
        // A change counts about 80 bytes, and a listed key about 10.
        int responseBytes = random.oneIn(2) ? random.between(1, 200) : WatchFeed.Limits.RESPONSE_BYTES;
        this.watchLimits =
                new WatchFeed.Limits(random.between(1, 6), 256 << 10, random.oneIn(2) ? 0 : 64, responseBytes);
        this.listPageBytes = random.oneIn(3) ? random.between(1, 40) : LaneKeyListing.DEFAULT_PAGE_BYTES;
        this.json = new JsonObject()
                .put("MAP_VOTERS", "w0,w1,w2")
                .put("PARTITIONS", profile.shape().partitions())
                .put("STORAGE_THREADS", profile.shape().lanes())
                .put("WORKER_CACHE_SIZE", "16KiB")
                .put("REPLACE_AFTER", random.pick(List.of("5s", "5m")))
                .put("PURGE_AFTER", random.oneIn(2) && !profile.isSlow() ? "1s" : "10m");
        if (hasZones && random.oneIn(2)) {
            json.put("LEADER_ZONES", "zone1,zone0");
        }
        if (!profile.hasRealLimits()) {
            json.put("DOWN_AFTER", "3s").put("REPLACE_AFTER", "100ms");
        }
    }

    SmallLimits smallLimits() {
        return smallLimits;
    }

    void useLinks(LinkSettings ofSite) {
        links = ofSite;
    }

    WatchFeed.Limits watchLimits() {
        return watchLimits;
    }

    boolean hasZones() {
        return hasZones;
    }

    Configuration configure(String name, int index) {
        JsonObject own = json.copy().put("NAME", name).put("ZONE", hasZones ? "zone" + index % 3 : "default");
        return Configuration.read(own, Map.of(), GROUPS);
    }

    ClusterNode.Settings ofNode(ClusterNode.Settings real) {
        return new ClusterNode.Settings(real.name(), real.zone(), real.lanes(), profile.gateway(), real.detection());
    }

    Worker.Settings ofWorker(Worker.Settings real) {
        LaneEnvironment.Tuning tuning = real.tuning();
        if (!profile.hasRealLimits()) {
            long backupBytes = backupsOverflow ? TINY_BACKUP_BYTES : tuning.backupKeyBytes();
            tuning = new LaneEnvironment.Tuning(
                    STALL_MILLIS, RECONNECT_MILLIS, backupBytes, listPageBytes, links, consensus());
        }
        // A site's only worker would otherwise wait for other workers after each start.
        boolean isAlone = profile.shape().workers() == 1;
        return new Worker.Settings(ofNode(real.node()), tuning, watchLimits, isAlone);
    }

    /** A partition refuses keys for lack of memory only once it has more than its own share. */
    private ConsensusSettings consensus() {
        ConsensusSettings.Limits usual = profile.settings().limits();
        ConsensusSettings.Cache cache = usual.cache();
        long share = smallLimits.ceilings().getOrDefault(LimitName.CACHED_VALUES, cache.bytes()) / 4;
        ConsensusSettings.Cache smaller =
                new ConsensusSettings.Cache(cache.keys(), share, cache.laneBytes(), cache.packedBytes());
        return new ConsensusSettings(
                profile.settings().times(),
                new ConsensusSettings.Limits(
                        usual.recentIds(), smaller, usual.pendingOperations(), usual.missedKeys(), usual.pageSize()));
    }

    @Override
    public String toString() {
        return json + (hasZones ? " in zones " : " ") + smallLimits + " " + watchLimits + ", pages of " + listPageBytes
                + " bytes";
    }
}
