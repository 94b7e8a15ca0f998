package io.trivet.core.link;

import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.consensus.replica.LaneReplicas;
import io.trivet.core.sites.PartitionSharing;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Answers the requests of links for the partitions that one lane leads. */
public final class LaneFeeds {
    private final Supplier<Optional<LaneReplicas>> replicas;
    private final LinkSettings settings;
    private final Map<Integer, Feed> feeds = new HashMap<>();

    /** A partition's log, with the time and the sequence number of its last regular ballot renewal. */
    private record Feed(ChangeLog log, long renewedAt, long renewedSequence) {}

    /** @param replicas returns empty while the lane has none */
    public LaneFeeds(Supplier<Optional<LaneReplicas>> replicas, LinkSettings settings) {
        this.replicas = replicas;
        this.settings = settings;
    }

    /** Fails if this worker cannot serve the request now. */
    public Future<FeedPage> handle(FeedRequest request) {
        Optional<LaneReplicas> lane = replicas.get();
        Optional<Leader> found = lane.flatMap(open -> open.activeLeader(request.partition()));
        if (found.isEmpty()) {
            feeds.remove(request.partition());
            return Future.failedFuture(new LinkException("this worker does not lead the partition"));
        }
        Leader leader = found.get();
        if (request instanceof FeedRequest.Install install) {
            return update(
                            leader,
                            known -> PartitionSharing.install(
                                    known,
                                    install.plan(),
                                    install.self(),
                                    leader.leadership().ballot()))
                    .compose(done -> sharing(leader, install.plan().hash()).map(done));
        }
        if (request instanceof FeedRequest.Acknowledge ack) {
            return sharing(leader, ack.planHash())
                    .compose(checked -> update(
                            leader,
                            known -> known.filter(now -> now.planHash() == ack.planHash())
                                    .map(now -> now.with(ack.site(), ack.receipt()))
                                    .orElseGet(known::orElseThrow)));
        }
        FeedRequest.Read read = (FeedRequest.Read) request;
        return sharing(leader, read.planHash())
                .compose(sharing -> renewIfDue(leader, sharing, read.partition())
                        .compose(renewed -> read(lane.get(), leader, sharing, read)));
    }

    private static Future<FeedPage> update(
            Leader leader, Function<Optional<PartitionSharing>, PartitionSharing> change) {
        return leader.cache()
                .raiseWatermark(watermark -> {
                    Optional<PartitionSharing> known = leader.sharing(watermark);
                    return change.apply(known).storeIn(watermark, known);
                })
                .map(FeedPage.EMPTY);
    }

    /** Fails unless the partition follows exactly this plan (L9). */
    private static Future<PartitionSharing> sharing(Leader leader, long planHash) {
        return leader.cache()
                .watermark()
                .map(watermark -> leader.sharing(watermark)
                        .filter(sharing -> sharing.planHash() == planHash)
                        .orElseThrow(() -> new LinkException("the partition follows another plan")));
    }

    /** A renewal ends the writes under the previous plan. An old home could otherwise write after this round (L11). */
    private Future<Void> renewIfDue(Leader leader, PartitionSharing sharing, int partition) {
        long now = leader.leadership().env().scheduler().nowMillis();
        Optional<Feed> aged = Optional.ofNullable(feeds.get(partition))
                .filter(feed -> now - feed.renewedAt >= settings.renewMillis()
                        && feed.log.newestSequence() > feed.renewedSequence);
        aged.ifPresent(feed -> feeds.put(partition, new Feed(feed.log, now, feed.log.newestSequence())));
        boolean planIsNew = !leader.leadership().ballot().isAbove(sharing.installedUnder());
        return planIsNew || aged.isPresent() ? leader.leadership().renewBallot() : Future.succeededFuture();
    }

    private Future<FeedPage> read(LaneReplicas lane, Leader leader, PartitionSharing sharing, FeedRequest.Read read) {
        // The ballot of a paused leader may never win, and an unverified leader's database may lack chosen rows.
        LinkException.require(
                !leader.leadership().isPaused() && leader.leadership().isVerified(), "the leader is not ready");
        ChangeLog log = logOf(leader, sharing, read.partition());
        FeedReader reader =
                new FeedReader(lane, leader.leadership(), leader.cache(), leader::read, sharing, log, settings);
        // A replaced leader would miss the newest changes (L6).
        return leader.confirmation()
                .request()
                .compose(confirmed -> reader.read(read))
                .compose(page -> sharing(leader, read.planHash()).map(unchanged -> {
                    LinkException.require(leader.observers().contains(log), "another leader may have written");
                    return page;
                }));
    }

    private ChangeLog logOf(Leader leader, PartitionSharing sharing, int partition) {
        Optional<ChangeLog> present = Optional.ofNullable(feeds.get(partition)).map(Feed::log);
        if (present.filter(log ->
                        log.follows(sharing.planHash()) && leader.observers().contains(log))
                .isPresent()) {
            return present.get();
        }
        present.ifPresent(leader.observers()::remove);
        long sequence = present.map(ChangeLog::newestSequence).orElse(0L) + 1;
        ChangeLog log = new ChangeLog(sharing, leader.leadership().ballot(), sequence, settings.logBytes());
        leader.observers().add(log);
        feeds.put(partition, new Feed(log, leader.leadership().env().scheduler().nowMillis(), sequence));
        return log;
    }
}
