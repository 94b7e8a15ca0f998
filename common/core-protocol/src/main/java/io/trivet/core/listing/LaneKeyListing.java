package io.trivet.core.listing;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.replica.LaneReplicas;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.core.topology.ClusterMap;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Answers the requests of lists and snapshots in one lane. */
public final class LaneKeyListing {
    /** Keeps a response small enough for an ordinary RPC message. A page may exceed this by one value. */
    public static final int DEFAULT_PAGE_BYTES = 512 << 10;

    private final int pageBytes;
    private final LaneSnapshots snapshots;
    private final FolderCache folders;
    private final Supplier<Optional<LaneReplicas>> replicas;
    private final Scheduler scheduler;
    private LeaderGroup lastLeaders;
    private long lastOwnMark = LaneQuery.OWN_MARK;

    /**
     * @param replicas returns empty while the lane has none
     * @param transport the lane loads its cached folders like any gateway
     */
    public LaneKeyListing(
            Supplier<Optional<LaneReplicas>> replicas,
            Supplier<ListingTransport> transport,
            Scheduler scheduler,
            LimitRegistry limits,
            ConsensusSettings settings,
            int pageBytes) {
        this.pageBytes = pageBytes;
        this.snapshots = new LaneSnapshots(scheduler, limits);
        this.folders = new FolderCache(transport, scheduler, limits, settings.limits());
        this.replicas = replicas;
        this.scheduler = scheduler;
        this.lastLeaders = new LeaderGroup(List.of(), this::verifiedLeader, scheduler);
    }

    /** Lists the requested partitions that have a verified leader in this lane. The others get no ballot. */
    public Future<LanePage> list(LaneQuery request) {
        return request.small() && request.needsMark() ? listSmallSnapshot(request) : listPage(request);
    }

    /** Takes the last round of marks, the page and the end of the mark in one step. */
    private Future<LanePage> listSmallSnapshot(LaneQuery request) {
        boolean ownsMark = request.snapshotId() == LaneQuery.OWN_MARK;
        LaneQuery query = ownsMark ? request.withSnapshotId(lastOwnMark += 2) : request;
        SnapshotMark mark = new SnapshotMark(query, SnapshotMark.Step.MARK);
        return (ownsMark ? mark(mark).compose(first -> mark(mark)) : mark(mark))
                .compose(answer -> answer.unchanged() ? listPage(query) : Future.failedFuture("the keys have changed"))
                .andThen(done -> snapshots.drop(query.snapshotId()));
    }

    private Future<LanePage> listPage(LaneQuery request) {
        snapshots.release(request.snapshotId());
        return replicas.get()
                .filter(lane -> lane.map().isPresent())
                .map(lane -> new LaneScan(lane, leadersOf(request), request, snapshots, folders, pageBytes).run())
                .orElseGet(() -> Future.failedFuture("the lane lacks its database or the cluster map"));
    }

    /** Fails unless each partition has a verified leader in this lane, because only such a leader knows all intents. */
    public Future<SnapshotMark.Answer> mark(SnapshotMark mark) {
        if (mark.step() == SnapshotMark.Step.END) {
            snapshots.drop(mark.query().snapshotId());
            snapshots.release(mark.query().snapshotId());
            return Future.succeededFuture(new SnapshotMark.Answer(false, 0));
        }
        LeaderGroup leaders = leadersOf(mark.query());
        Optional<ClusterMap> map = replicas.get().flatMap(LaneReplicas::map);
        return map.isEmpty() || leaders.isEmpty() || !leaders.isComplete()
                ? Future.failedFuture("the lane lacks the cluster map or a verified leader")
                : Future.succeededFuture(snapshots.mark(mark, map.get(), leaders));
    }

    /** The group of a single partition is cheap to make, and must not displace that of all partitions. */
    private LeaderGroup leadersOf(LaneQuery request) {
        if (lastLeaders.serves(request.partitions())) {
            return lastLeaders;
        }
        LeaderGroup leaders = new LeaderGroup(request.partitions(), this::verifiedLeader, scheduler);
        if (request.partitions().size() > 1) {
            lastLeaders = leaders;
        }
        return leaders;
    }

    private Optional<Leader> verifiedLeader(int partition) {
        return replicas.get().flatMap(lane -> lane.activeLeader(partition)).filter(LeaderGroup::isVerified);
    }
}
