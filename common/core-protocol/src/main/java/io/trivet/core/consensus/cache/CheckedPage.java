package io.trivet.core.consensus.cache;

import io.trivet.core.FutureSequence;
import io.trivet.core.consensus.election.Leadership;
import io.trivet.core.consensus.election.Proposer;
import io.trivet.core.consensus.election.Witness;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.PartitionMetadata;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Reads one page of a verified leader's rows for a sync or a backup, without copying damage (rule copy-with-a-witness).
 * It compares the stamps with those of a {@link Witness}, and loads each disputed key through the protocol.
 */
public final class CheckedPage {

    private final Proposer proposer;
    private final KeyCache cache;
    private final Function<Bytes, Future<Optional<Row>>> loader;
    private final Map<Bytes, Row> ownRows = new HashMap<>();
    private final Map<Bytes, RowStamp> witnessed = new HashMap<>();
    private final Set<Bytes> disputed = new HashSet<>();
    private final List<Row.Entry> rows = new ArrayList<>();
    private Optional<Bytes> last = Optional.empty();
    private long bytes;

    /** @param loader returns the chosen row of a disputed key */
    public CheckedPage(Leadership leadership, KeyCache cache, Function<Bytes, Future<Optional<Row>>> loader) {
        this.proposer = leadership.proposer();
        this.cache = cache;
        this.loader = loader;
    }

    /** Call this only once. */
    public Future<CheckedPage> read(Bytes from, int limit) {
        cache.keysInDoubt().stream().filter(key -> key.compareTo(from) >= 0).forEach(disputed::add);
        ReplicaRequest.ReadRange read =
                new ReplicaRequest.ReadRange(proposer.partition(), proposer.ballot(), from, limit);
        return proposer.ask(proposer.env().self(), read)
                .onSuccess(this::addOwnRows)
                .compose(own -> askWitness(from, last.isPresent() ? ownRows.size() + 1 : limit))
                .compose(asked -> FutureSequence.forEach(keys(), this::add))
                .map(this);
    }

    /** A page can be empty without being the last one. */
    public List<Row.Entry> rows() {
        return rows;
    }

    /** Returns the key at which the next page starts. */
    public Optional<Bytes> next() {
        return last.map(Bytes::successor);
    }

    private void addOwnRows(ReplicaResponse.RowPageOrUnreadable response) {
        if (response instanceof ReplicaResponse.Unreadable unreadable) {
            disputed.add(unreadable.key());
            endAt(unreadable.key());
        } else if (response instanceof ReplicaResponse.RowPage page) {
            page.rows().forEach(entry -> ownRows.put(entry.key(), entry.row()));
            if (page.hasMore()) {
                endAt(page.rows().getLast().key());
            }
        }
    }

    private Future<Void> askWitness(Bytes from, int limit) {
        if (!proposer.witness().exists()) {
            ownRows.forEach((key, row) -> witnessed.put(key, row.stamp()));
            return Future.succeededFuture();
        }
        return proposer.witness()
                .listKeys(from, limit)
                .onSuccess(this::addWitnessed)
                .mapEmpty();
    }

    private void addWitnessed(ReplicaResponse.KeyPage page) {
        for (ReplicaResponse.RowSummary row : page.keys()) {
            witnessed.put(row.key(), row.stamp());
            if (row.isUnreadable()) {
                disputed.add(row.key());
            }
        }
        if (page.hasMore()) {
            endAt(page.last().key());
        }
    }

    private Set<Bytes> keys() {
        Set<Bytes> keys = new TreeSet<>(disputed);
        keys.addAll(ownRows.keySet());
        keys.addAll(witnessed.keySet());
        return keys;
    }

    private Future<Void> add(Bytes key) {
        if (!isOnPage(key)) {
            return Future.succeededFuture();
        }
        return checkedRow(key).map(found -> {
            found.ifPresent(row -> {
                rows.add(new Row.Entry(key, row));
                bytes += row.state().variableBytes();
            });
            if (bytes >= ReplicaResponse.RowPage.MAX_BYTES) {
                endAt(key);
            }
            return null;
        });
    }

    private Future<Optional<Row>> checkedRow(Bytes key) {
        Optional<Row> own = Optional.ofNullable(ownRows.get(key));
        Optional<RowStamp> other = Optional.ofNullable(witnessed.get(key));
        if (disputed.contains(key)) {
            return loader.apply(key);
        }
        // The watermark may be in doubt itself, so it is loaded only if it matters.
        Future<PartitionMetadata> purges =
                other.isEmpty() ? cache.metadata() : Future.succeededFuture(PartitionMetadata.NONE);
        return purges.compose(metadata -> proposer.witness().supports(own.map(Row::stamp), other, metadata)
                ? Future.succeededFuture(own)
                : loader.apply(key));
    }

    private boolean isOnPage(Bytes key) {
        return last.isEmpty() || key.compareTo(last.get()) <= 0;
    }

    private void endAt(Bytes key) {
        if (isOnPage(key)) {
            last = Optional.of(key);
        }
    }
}
