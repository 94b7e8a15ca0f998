package io.trivet.core.link;

import io.trivet.core.FutureSequence;
import io.trivet.core.consensus.cache.KeyCache;
import io.trivet.core.consensus.election.Leadership;
import io.trivet.core.consensus.election.Witness;
import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.consensus.protocol.KeySelection;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.replica.LaneReplicas;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.sharing.PartitionSharing;
import io.trivet.core.sharing.SharedKeyRules;
import io.trivet.core.sharing.SharedRow;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Builds one {@link PullPage} at a verified leader: first the keys of the {@link SharedKeyLog}, then those of a running
 * scan. It reads each row through the key's queue, so that it sends only chosen rows.
 */
final class PullPageBuilder {
    private static final int MAX_READS_AT_A_TIME = 32;

    private final LaneReplicas replicas;
    private final Leader leader;
    private final KeyCache cache;
    private final Ballot ballot;
    private final PartitionSharing sharing;
    private final SharedKeyLog log;
    private final LinkSettings settings;
    private final Map<Bytes, SharedRow> rows = new TreeMap<>();

    private PullCursor cursor = PullCursor.START;
    private long bytes;

    PullPageBuilder(
            LaneReplicas replicas, Leader leader, PartitionSharing sharing, SharedKeyLog log, LinkSettings settings) {
        this.replicas = replicas;
        this.leader = leader;
        this.cache = leader.cache();
        this.ballot = leader.leadership().ballot();
        this.sharing = sharing;
        this.log = log;
        this.settings = settings;
    }

    Future<PullPage> read(LinkRequest.Read request) {
        cursor = request.cursor();
        Future<Void> stored = Future.succeededFuture();
        if (!log.covers(cursor)) {
            cursor = log.startScan(cursor);
            // The scan sees only the database.
            stored = cache.storeAllLocally();
        }
        List<Map.Entry<Bytes, Long>> changes = log.changesAfter(cursor.sequence());
        long end = log.newestSequence();
        return stored.compose(done -> readUntilFull(changes, Map.Entry::getKey, last -> {
                    cursor = cursor.withSequence(last.getValue());
                }))
                .compose(done -> cursor.sequence() == end && cursor.scanFrom().isPresent()
                        ? scan(request.partition())
                        : Future.succeededFuture())
                .map(done ->
                        toPage(cursor.sequence() == end && cursor.scanFrom().isEmpty()));
    }

    private PullPage toPage(boolean complete) {

        return new PullPage(rows, complete ? cursor.completeBelow(ballot) : cursor, complete);
    }

    /** Examines one page of keys. The reader may have seen only some rows of its last ballot, so it gets them again. */
    private Future<Void> scan(int partition) {
        cursor = cursor.withScanFrom(cursor.scanFrom().flatMap(sharing.plan()::nextSharedFrom));
        if (cursor.scanFrom().isEmpty()) {
            return Future.succeededFuture();
        }
        return storedKeys(partition, cursor.scanFrom().get()).compose(pages -> {
            Optional<Bytes> last = ReplicaResponse.KeyPage.commonEnd(pages);
            List<Bytes> changed = pages.stream()
                    .flatMap(page -> page.keys().stream())
                    .filter(stored ->
                            stored.isUnreadable() || !stored.stamp().ballot().isBelow(cursor.sinceFor(stored.key())))
                    .map(ReplicaResponse.RowSummary::key)
                    .filter(key -> last.isEmpty() || key.compareTo(last.get()) <= 0)
                    .filter(key -> sharing.key(key).isPresent())
                    .distinct()
                    .sorted()
                    .toList();
            return readUntilFull(changed, key -> key, this::scanAfter).map(all -> {
                if (all && last.isPresent()) {
                    scanAfter(last.get());
                } else if (all) {
                    cursor = cursor.withScanFrom(Optional.empty());
                }
                return null;
            });
        });
    }

    /** Adds a witness's page, so that the other site gets rows that this disk has lost (rule copy-with-a-witness). */
    private Future<List<ReplicaResponse.KeyPage>> storedKeys(int partition, Bytes from) {
        Leadership leadership = leader.leadership();
        Witness witness = leadership.witness();
        KeySelection all = new KeySelection.All(from);
        return replicas.handle(new ReplicaRequest.ListKeys(partition, leadership.ballot(), all, settings.scanKeys()))
                .compose(response -> {
                    if (!(response instanceof ReplicaResponse.KeyPage own)) {
                        throw new LinkException("the leadership has ended");
                    }
                    return witness.exists()
                            ? witness.listKeys(from, settings.scanKeys()).map(other -> List.of(own, other))
                            : Future.succeededFuture(List.of(own));
                });
    }

    /** The other site gets the cursor, so it must not name a key that is not shared. */
    private void scanAfter(Bytes key) {
        cursor = cursor.withScanFrom(sharing.plan().nextSharedFrom(key.successor()));
    }

    /** Returns whether the rows of all items were read. */
    private <T> Future<Boolean> readUntilFull(List<T> items, Function<T, Bytes> key, Consumer<T> onRead) {
        Queue<T> left = new ArrayDeque<>(items);
        return FutureSequence.repeat(left, same -> {
                    if (left.isEmpty() || isFull()) {
                        return Future.succeededFuture(Optional.empty());
                    }
                    List<Future<SharedRow>> reads = left.stream()
                            .limit(readsAtATime())
                            .map(key)
                            .map(this::sharedRow)
                            .toList();
                    return Future.all(reads).map(done -> {
                        for (int i = 0; i < reads.size() && !isFull(); i++) {
                            add(key.apply(left.element()), reads.get(i).result());
                            onRead.accept(left.remove());
                        }
                        return Optional.of(left);
                    });
                })
                .map(done -> left.isEmpty());
    }

    private boolean isFull() {
        return bytes >= settings.pageBytes();
    }

    /** Reads share their queries. The rows so far show how many more may fit, so large values are read one by one. */
    private long readsAtATime() {
        long fitting = bytes == 0 ? 0 : (settings.pageBytes() - bytes) * rows.size() / bytes;
        return 1 + Math.min(fitting, Math.min(2L * rows.size(), MAX_READS_AT_A_TIME));
    }

    private void add(Bytes key, SharedRow shared) {
        if (!shared.equals(SharedRow.NONE)) {
            rows.put(key, shared);
            bytes += PullPage.estimatedBytes(key, shared);
        }
    }

    private Future<SharedRow> sharedRow(Bytes key) {
        SharedKeyRules rules = sharing.key(key).orElseThrow();
        return cache.read(key)
                .compose(row -> row.flatMap(found -> found.state().intent()).isPresent()
                        ? awaitIntent(key).compose(ended -> cache.read(key))
                        : Future.succeededFuture(row))
                .map(row -> row.map(found -> rules.read(found.state())).orElse(SharedRow.NONE));
    }

    /** The transaction may already be committed, or rely on a lock. A later intent cannot matter to this round. */
    private Future<Void> awaitIntent(Bytes key) {
        return leader.read(key).map(outcome -> {
            LinkException.require(outcome instanceof OperationOutcome.Found, "a transaction blocks a key");
            return null;
        });
    }
}
