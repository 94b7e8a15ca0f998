package io.trivet.core.backup;

import io.trivet.core.FutureSequence;
import io.trivet.core.backup.BackupRequest.Step;
import io.trivet.core.backup.BackupResponse.Status;
import io.trivet.core.consensus.cache.CheckedPage;
import io.trivet.core.consensus.cache.KeyCache;
import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.tracking.WriteObservers;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Intent;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.Row;
import io.trivet.core.sharing.SitePlan;
import io.trivet.core.topology.RoundTrips;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A leader's part in one backup of one partition. It notes every key for which the gateway's copy may be wrong.
 *
 * <p>For all other keys, the database of a verified leader has the chosen row, unless it is damaged.
 */
final class BackupSession implements WriteObservers.Observer {
    private static final int MAX_PAGE_KEYS = 2_000;
    private static final int LOADS_AT_A_TIME = 64;

    private final Leader leader;
    private final KeyCache cache;
    private final BackupRequest start;
    private final Bytes prefix;
    private final OutdatedKeys outdated;
    private final Runnable onOutdated;
    private final Set<Bytes> running = new HashSet<>();
    private Optional<Hold> hold = Optional.empty();
    private Map<Bytes, Bytes> skipped = Map.of();
    private long lastNumber;

    /** @param idle completes when the writes from before the hold have finished */
    private record Hold(Promise<Void> idle, Promise<Void> released) {}

    BackupSession(Leader leader, BackupRequest start, OutdatedKeys outdated, Runnable onOutdated) {
        this.leader = leader;
        this.cache = leader.cache();
        this.start = start;
        this.prefix = ((Step.Start) start.step()).prefix();
        this.outdated = outdated;
        this.onOutdated = onOutdated;
        this.lastNumber = start.number();
    }

    void open() {
        leader.observers().add(this);
        // The database may lack the chosen rows of these keys (rule back-up-only-when-verified).
        cache.dirtyKeys().forEach(this::noteDirty);
    }

    void close() {
        leader.observers().remove(this);
        outdated.clear();
        release();
    }

    /** False once a change may have gone unnoted. */
    boolean isOpen() {
        return leader.observers().contains(this);
    }

    int outdatedKeys() {
        return outdated.size();
    }

    long startedBy() {
        return start.number();
    }

    /** The gateway has given up on a request if it has sent a later one. */
    boolean isOutdated(BackupRequest request) {
        return request.number() <= lastNumber;
    }

    Future<BackupResponse> handle(BackupRequest request) {
        lastNumber = request.number();
        outdated.onReceived(request.received());
        if (request.step() instanceof Step.Copy copy) {
            int limit = Math.clamp(copy.limit(), 1, MAX_PAGE_KEYS);
            return copy(copy.after(), limit);
        }
        if (request.step() instanceof Step.TakeChanges take) {
            Future<Void> idle = take.holdMillis() > 0 ? hold(take.holdMillis()) : Future.succeededFuture();
            return idle.compose(done -> lastNumber == request.number()
                    ? takeChanges(take, request.number())
                    : Future.succeededFuture(BackupResponse.of(Status.NOT_NOW)));
        }
        return check();
    }

    /**
     * The gateway continues after the last value that it has got. After a page of tombstones, it therefore repeats its
     * request, and this session remembers where to go on.
     */
    private Future<BackupResponse> copy(Bytes after, int limit) {
        Bytes from = skipped.getOrDefault(after, Collections.max(List.of(prefix, after.successor())));
        return new CheckedPage(leader.leadership(), cache, this::loadIfCovered)
                .read(from, limit)
                .map(page -> {
                    List<ListedKey> values = page.rows().stream()
                            .filter(entry -> covers(entry.key()))
                            .flatMap(entry -> ListedKey.of(entry.key(), entry.row(), true).stream())
                            .toList();
                    Optional<Bytes> next = page.next().filter(key -> key.startsWith(prefix));
                    if (values.isEmpty() && next.isPresent()) {
                        skipped = Map.of(after, next.get());
                    }
                    return new BackupResponse(status(next.isPresent()), values, List.of());
                });
    }

    private Future<Optional<Row>> loadIfCovered(Bytes key) {
        return covers(key) ? cache.load(key) : Future.succeededFuture(Optional.empty());
    }

    /** The confirmation proves that no other leader wrote before the request arrived (rule check-after-the-moment). */
    private Future<BackupResponse> check() {
        boolean changed = !outdated.isEmpty();
        release();
        Future<Void> confirmed =
                changed ? Future.succeededFuture() : leader.confirmation().request();
        return confirmed.map(done -> BackupResponse.of(isOpen() ? status(changed) : Status.START_AGAIN));
    }

    private Future<BackupResponse> takeChanges(Step.TakeChanges take, long number) {
        List<Bytes> keys =
                outdated.take(Math.min(take.maxBytes(), BackupSettings.PAGE_BYTES), take.atLeastOne(), number);
        Map<Bytes, Optional<Row>> chosen = new LinkedHashMap<>();
        Status status = status(!outdated.isEmpty());
        // A write that overtakes a load notes its key again.
        return FutureSequence.forEachInBatches(
                        keys,
                        LOADS_AT_A_TIME,
                        key -> cache.load(key)
                                .onSuccess(row -> chosen.put(key, row))
                                .mapEmpty())
                .map(loaded -> toResponse(status, chosen));
    }

    private BackupResponse toResponse(Status status, Map<Bytes, Optional<Row>> chosen) {
        List<ListedKey> values = new ArrayList<>();
        List<Bytes> deleted = new ArrayList<>();
        Map<Bytes, Intent> intents = new LinkedHashMap<>();
        chosen.forEach((key, found) -> {
            if (covers(key)) {
                found.flatMap(row -> ListedKey.of(key, row, true)).ifPresentOrElse(values::add, () -> deleted.add(key));
            }
            found.filter(row -> matters(key, row))
                    .flatMap(row -> row.state().intent())
                    .ifPresent(intent -> intents.put(key, intent));
        });
        return new BackupResponse(status, values, deleted, intents);
    }

    private static Status status(boolean more) {
        return more ? Status.MORE : Status.DONE;
    }

    /** The hold only makes it likely that the check finds no change. Safety does not depend on it. */
    private Future<Void> hold(int millis) {
        release();
        Hold begun = new Hold(Promise.promise(), Promise.promise());
        hold = Optional.of(begun);
        ReplicaEnvironment env = leader.leadership().env();
        RoundTrips roundTrips = env.client().health().roundTrips();
        env.scheduler().schedule(BackupSettings.limitedHoldMillis(millis, roundTrips), () -> {
            if (hold.filter(current -> current == begun).isPresent()) {
                release();
            }
        });
        return running.isEmpty() ? Future.succeededFuture() : begun.idle.future();
    }

    private void release() {
        Optional<Hold> ended = hold;
        hold = Optional.empty();
        ended.ifPresent(last -> {
            last.idle.tryComplete();
            last.released.complete();
        });
    }

    @Override
    public Optional<Future<Void>> holdOn(Bytes key, Row row) {
        return hold.filter(current -> matters(key, row)).map(current -> current.released.future());
    }

    /** A page may contain this row although it is never chosen (rule note-sent-and-chosen-rows). */
    @Override
    public void onSent(Bytes key, Row row) {
        if (matters(key, row)) {
            running.add(key);
            note(key, row.state().variableBytes());
        }
    }

    @Override
    public void onChosen(Bytes key, Row chosen) {
        if (matters(key, chosen)) {
            note(key, chosen.state().variableBytes());
        }
        if (running.remove(key) && running.isEmpty()) {
            hold.ifPresent(current -> current.idle.tryComplete());
        }
    }

    /** A value that is still loading may be large, so it gets a response of its own. */
    private void noteDirty(Bytes key) {
        if (covers(key) || cache.knownRow(key).filter(row -> matters(key, row)).isPresent()) {
            note(key, cache.isKnown(key) ? 0 : BackupSettings.PAGE_BYTES);
        }
    }

    private void note(Bytes key, int valueBytes) {
        if (isOpen()) {
            int knownBytes =
                    cache.knownRow(key).map(row -> row.state().variableBytes()).orElse(0);
            outdated.add(key, Math.max(valueBytes, knownBytes));
            onOutdated.run();
        }
    }

    /** An anchor outside the prefix matters if it commits an intent inside it (rule back-up-committed-intents). */
    private boolean matters(Bytes key, Row row) {
        return covers(key)
                || row.state()
                        .intent()
                        .filter(intent -> intent.committed().stream().anyMatch(other -> covers(other.key())))
                        .isPresent();
    }

    private boolean covers(Bytes key) {
        return key.startsWith(prefix) && !SitePlan.isInternal(key);
    }
}
