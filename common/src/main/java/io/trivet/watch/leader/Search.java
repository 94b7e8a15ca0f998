package io.trivet.watch.leader;

import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaResponse.RowSummary;
import io.trivet.core.consensus.replica.LaneReplicas;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.PurgeWatermark;
import io.trivet.core.data.Row;
import io.trivet.watch.Change;
import io.trivet.watch.WatchRules;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Looks through all that the leader of a verified partition stores for rows that may be news to those who know what was
 * chosen before a ballot. What lies there only nominates a key: the row is what the leader knows of it in the key's
 * turn, and so was chosen.
 */
final class Search {
    private static final int PAGE = 256;
    /** Keys that are read at a time: each may have a large value. */
    private static final int STRIDE = 32;

    private final LaneReplicas replica;
    private final int partition;
    private final Leader leader;
    private final Ballot since;
    private final WatchBounds bounds;
    private final WatchRules rules;
    private final Map<Bytes, Change> found = new TreeMap<>();

    Search(LaneReplicas replica, int partition, Leader leader, Ballot since, WatchBounds bounds, WatchRules rules) {
        this.replica = replica;
        this.partition = partition;
        this.leader = leader;
        this.since = since;
        this.bounds = bounds;
        this.rules = rules;
    }

    /** Nothing when there is too much, or something was purged; fails when the leadership did not last. */
    Future<Optional<List<Change>>> run() {
        // Noted before anything is read: what is written meanwhile would be found in neither.
        List<Bytes> unwritten = leader.cache().dirtyKeys();
        return look(unwritten)
                .compose(looked -> page(Bytes.EMPTY))
                .compose(read -> leader.rewrite(PurgeWatermark.KEY, floor -> Optional.empty()))
                .map(floor ->
                        isTooMuch() || rules.isMissing(PurgeWatermark.of(floor).highestStamp(), since)
                                ? Optional.empty()
                                : Optional.of(List.copyOf(found.values())));
    }

    private Future<Void> page(Bytes after) {
        if (isTooMuch()) {
            return Future.succeededFuture();
        }
        return replica.handle(new ReplicaRequest.ListKeys(
                        partition, leader.ballot(), ReplicaRequest.ListKeys.ALL_BUCKETS, after, PAGE))
                .compose(answer -> answer instanceof ReplicaResponse.KeyPage page
                        ? look(page).compose(looked -> page.hasMore() ? page(last(page)) : Future.succeededFuture())
                        : Future.failedFuture("the leadership is over"));
    }

    private static Bytes last(ReplicaResponse.KeyPage page) {
        return page.keys().get(page.keys().size() - 1).key();
    }

    private Future<Void> look(ReplicaResponse.KeyPage page) {
        return look(page.keys().stream()
                .filter(stored -> rules.mayBeNews(stored.stamp().ballot(), since))
                .map(RowSummary::key)
                .toList());
    }

    private Future<Void> look(List<Bytes> keys) {
        if (keys.isEmpty()) {
            return Future.succeededFuture();
        }
        int some = Math.min(STRIDE, keys.size());
        return read(keys.subList(0, some)).compose(read -> look(keys.subList(some, keys.size())));
    }

    private Future<Void> read(List<Bytes> keys) {
        List<Future<Void>> known = new ArrayList<>();
        for (Bytes key : keys) {
            if (!key.equals(PurgeWatermark.KEY)) {
                known.add(leader.rewrite(key, row -> Optional.empty())
                        .onSuccess(row -> row.ifPresent(present -> keep(key, present)))
                        .mapEmpty());
            }
        }
        return Future.all(known).mapEmpty();
    }

    private void keep(Bytes key, Row row) {
        if (rules.mayBeNews(row.stamp().ballot(), since)) {
            found.put(key, Change.of(key, row, bounds.value()));
        }
    }

    private boolean isTooMuch() {
        return found.size() > bounds.keys();
    }
}
