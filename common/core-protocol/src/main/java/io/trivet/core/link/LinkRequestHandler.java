package io.trivet.core.link;

import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.consensus.replica.LaneReplicas;
import io.trivet.core.sharing.PartitionSharing;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Answers the requests of links for the partitions that one lane leads. */
public final class LinkRequestHandler {
    private final Supplier<Optional<LaneReplicas>> replicas;
    private final LinkSettings settings;
    private final Map<Integer, AgingLog> logs = new HashMap<>();

    /** A partition's log, with the time and the sequence number of its last regular ballot renewal. */
    private record AgingLog(SharedKeyLog log, long renewedAt, long renewedSequence) {}

    /** @param replicas returns empty while the lane has none */
    public LinkRequestHandler(Supplier<Optional<LaneReplicas>> replicas, LinkSettings settings) {
        this.replicas = replicas;
        this.settings = settings;
    }

    /** Fails if this worker cannot serve the request now. */
    public Future<PullPage> handle(LinkRequest request) {
        Optional<LaneReplicas> lane = replicas.get();
        Optional<Leader> found = lane.flatMap(open -> open.activeLeader(request.partition()));
        if (found.isEmpty()) {
            logs.remove(request.partition());
            return Future.failedFuture(new LinkException("this worker does not lead the partition"));
        }
        Leader leader = found.get();
        if (request instanceof LinkRequest.Install install) {
            return update(
                            leader,
                            known -> PartitionSharing.install(
                                    known,
                                    install.plan(),
                                    install.self(),
                                    leader.leadership().ballot()))
                    .compose(done -> sharing(leader, install.plan().hash()).map(done));
        }
        if (request instanceof LinkRequest.Acknowledge ack) {
            return sharing(leader, ack.planHash())
                    .compose(checked -> update(
                            leader,
                            known -> known.filter(now -> now.planHash() == ack.planHash())
                                    .map(now -> now.with(ack.site(), ack.receipt()))
                                    .orElseGet(known::orElseThrow)));
        }
        LinkRequest.Read read = (LinkRequest.Read) request;
        return sharing(leader, read.planHash())
                .compose(sharing -> renewIfDue(leader, sharing, read.partition())
                        .compose(renewed -> read(lane.get(), leader, sharing, read)));
    }

    private static Future<PullPage> update(
            Leader leader, Function<Optional<PartitionSharing>, PartitionSharing> change) {
        return leader.cache()
                .updateMetadata(metadata -> {
                    Optional<PartitionSharing> known = leader.cache().sharing(metadata);
                    return change.apply(known).storeIn(metadata, known);
                })
                .map(PullPage.EMPTY);
    }

    /** Fails unless the partition follows exactly this plan (rule link-only-equal-plans). */
    private static Future<PartitionSharing> sharing(Leader leader, long planHash) {
        return leader.cache()
                .metadata()
                .map(metadata -> leader.cache()
                        .sharing(metadata)
                        .filter(sharing -> sharing.planHash() == planHash)
                        .orElseThrow(() -> new LinkException("the partition follows another plan")));
    }

    /** A renewal ends the previous plan's writes, so no old home writes after this round (rule new-home-waits). */
    private Future<Void> renewIfDue(Leader leader, PartitionSharing sharing, int partition) {
        long now = leader.leadership().env().scheduler().nowMillis();
        Optional<AgingLog> aged = Optional.ofNullable(logs.get(partition))
                .filter(aging -> now - aging.renewedAt >= settings.renewMillis()
                        && aging.log.newestSequence() > aging.renewedSequence);
        aged.ifPresent(aging -> logs.put(partition, new AgingLog(aging.log, now, aging.log.newestSequence())));
        boolean planIsNew = !leader.leadership().ballot().isAbove(sharing.installedUnder());
        return planIsNew || aged.isPresent() ? leader.leadership().renewBallot() : Future.succeededFuture();
    }

    private Future<PullPage> read(LaneReplicas lane, Leader leader, PartitionSharing sharing, LinkRequest.Read read) {
        // The ballot of a paused leader may never win, and an unverified leader's database may lack chosen rows.
        LinkException.require(
                !leader.leadership().isPaused() && leader.leadership().isVerified(), "the leader is not ready");
        SharedKeyLog log = logOf(leader, sharing, read.partition());
        PullPageBuilder builder = new PullPageBuilder(lane, leader, sharing, log, settings);
        // A replaced leader would miss the newest changes (rule round-misses-no-change).
        return leader.confirmation()
                .request()
                .compose(confirmed -> builder.read(read))
                .compose(page -> sharing(leader, read.planHash()).map(unchanged -> {
                    LinkException.require(leader.observers().contains(log), "another leader may have written");
                    return page;
                }));
    }

    private SharedKeyLog logOf(Leader leader, PartitionSharing sharing, int partition) {
        Optional<SharedKeyLog> present =
                Optional.ofNullable(logs.get(partition)).map(AgingLog::log);
        if (present.filter(log ->
                        log.follows(sharing.planHash()) && leader.observers().contains(log))
                .isPresent()) {
            return present.get();
        }
        present.ifPresent(leader.observers()::remove);
        long sequence = present.map(SharedKeyLog::newestSequence).orElse(0L) + 1;
        SharedKeyLog log = new SharedKeyLog(sharing, leader.leadership().ballot(), sequence, settings.logBytes());
        leader.observers().add(log);
        logs.put(
                partition,
                new AgingLog(log, leader.leadership().env().scheduler().nowMillis(), sequence));
        return log;
    }
}
