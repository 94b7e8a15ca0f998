package io.trivet.simulation.site;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.link.LinkCodec;
import io.trivet.core.link.LinkProgress;
import io.trivet.core.link.PullResponder;
import io.trivet.core.link.SiteRecords;
import io.trivet.core.routing.GatewayRequest;
import io.trivet.core.routing.GatewayResult;
import io.trivet.core.sharing.SharedKeyRules;
import io.trivet.core.sharing.SharedRow;
import io.trivet.core.sharing.SiteCodec;
import io.trivet.core.sharing.SitePlan;
import io.trivet.core.sharing.VectorClock;
import io.trivet.core.sharing.Version;
import io.trivet.fixture.SimWallClock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks every shared row that a leader of any site learns. Unlike the sites, it forgets nothing after a purge.
 *
 * <ul>
 *   <li>A version that a site has dropped never returns to it.
 *   <li>A version is dropped only if it has expired, or if a writer may have seen it. A touch must keep its value.
 *   <li>A site that has stored a round has everything that the source had before that round.
 * </ul>
 */
final class SharedRowCheck {
    private final SiteSimulation run;
    private final Map<Place, Held> held = new HashMap<>();
    private final Map<Bytes, Set<Version>> versions = new HashMap<>();
    private final Map<Bytes, List<Write>> writes = new HashMap<>();
    private final Map<SimSite, TreeMap<Long, Map<Bytes, VectorClock>>> beforeRounds = new HashMap<>();
    private final Map<Place, Long> storedRounds = new HashMap<>();

    private long changes;

    private record Place(SimSite site, Bytes key) {}

    /** One site's history of one key. */
    private static final class Held {
        private RowStamp stamp = RowStamp.NONE;
        private Optional<Row> stored = Optional.empty();
        private SharedRow row = SharedRow.NONE;
        private VectorClock everSeen = VectorClock.NONE;
        private VectorClock purged = VectorClock.NONE;

        /** A read does not return the clock of a tombstone from before the key was shared. */
        private VectorClock deletedUnshared = VectorClock.NONE;

        private final Map<Version, Long> offeredAt = new HashMap<>();
    }

    /** A client's write. Until its result is known, it may take effect at any time. */
    static final class Write {
        private final SimSite site;
        private final boolean touch;
        private long endedAt = Long.MAX_VALUE;
        private long count = Long.MAX_VALUE;

        private Write(SimSite site, boolean touch) {
            this.site = site;
            this.touch = touch;
        }
    }

    SharedRowCheck(SiteSimulation run) {
        this.run = run;
    }

    private Held held(SimSite site, Bytes key) {
        return held.computeIfAbsent(new Place(site, key), first -> new Held());
    }

    Write beginWrite(SimSite site, GatewayRequest request) {
        Write write = new Write(site, request.action() instanceof Operation.Action.Touch);
        writes.computeIfAbsent(request.key(), first -> new ArrayList<>()).add(write);
        return write;
    }

    void endWrite(Write write, GatewayResult result) {
        if (!(result instanceof GatewayResult.Unknown)) {
            write.endedAt = run.time().now();
            write.count =
                    result instanceof GatewayResult.Done done ? done.reply().fencingNumber() : 0;
        }
    }

    /** The rows of this response may be merged from now on. */
    void onOffered(SimSite site, PullResponder.Response response) {
        response.pages().values().forEach(page -> page.rows().forEach((key, row) -> offer(site, key, row)));
    }

    private void offer(SimSite site, Bytes key, SharedRow row) {
        for (Version version : row.versions()) {
            held(site, key).offeredAt.putIfAbsent(version, run.time().now());
            versions.computeIfAbsent(key, first -> new LinkedHashSet<>()).add(version);
        }
    }

    void onKnown(SimSite site, Bytes key, Row row) {
        if (key.equals(SiteRecords.ROUND) && !row.isTombstone()) {
            onRoundBegun(site, Long.parseLong(value(row).text()));
        } else if (key.startsWith(SitePlan.RESERVED) && !row.isTombstone()) {
            run.allSites().stream()
                    .filter(source ->
                            SiteRecords.linkKey(source.id(), site.id()).equals(key))
                    .forEach(source -> onProgress(site, source, key, SiteCodec.decode(value(row), LinkCodec.PROGRESS)));
        } else if (row.stamp().isAbove(held(site, key).stamp)) {
            held(site, key).stamp = row.stamp();
            held(site, key).stored = Optional.of(row);
            run.read(site, key, row).ifPresent(shared -> onRow(site, key, shared));
        }
    }

    /** The rows from before now count as writes of their sites. */
    void onShared(Bytes key) {
        run.allSites()
                .forEach(site -> held(site, key)
                        .stored
                        .flatMap(row -> run.read(site, key, row))
                        .ifPresent(row -> onRow(site, key, row)));
    }

    private static Bytes value(Row row) {
        return ((KeyState.Content.Value) row.state().content()).bytes();
    }

    private void onRow(SimSite site, Bytes key, SharedRow row) {
        Held before = held(site, key);
        site.cluster().trace().add(() -> "holds " + key + " " + row);
        offer(site, key, row);
        row.versions().stream()
                .filter(version -> before.everSeen.covers(version)
                        && !before.row.versions().contains(version))
                .forEach(version -> run.report("key " + key + ": the removed " + version + " came back at " + site));
        if (!run.hasHome(key)) {
            versions.getOrDefault(key, Set.of()).stream()
                    .filter(version -> row.clock().covers(version) && !before.everSeen.covers(version)
                            || before.row.versions().contains(version))
                    .filter(version -> !row.versions().contains(version) && !mayBeRemoved(key, version))
                    .forEach(version -> run.report("key " + key + ": " + version + " was lost at " + site));
        }
        if (row.versions().size() > 1) {
            run.counters().conflicts++;
        }
        if (before.stored.filter(SharedRowCheck::isUnsharedTombstone).isPresent()) {
            before.deletedUnshared = before.deletedUnshared.merge(row.clock());
        }
        before.row = row;
        before.everSeen = before.everSeen.merge(row.clock());
        changes++;
    }

    private static boolean isUnsharedTombstone(Row row) {
        return row.isTombstone() && SharedKeyRules.storedRow(row.state()).isEmpty();
    }

    private boolean mayBeRemoved(Bytes key, Version version) {
        long latestClock = SimWallClock.START + run.time().now() + SimSite.MAX_CLOCK_OFFSET + 20;
        return version.expiresAt() <= latestClock
                || writes.get(key).stream()
                        .filter(write -> !write.touch || hasCopy(write.site, key, version))
                        .anyMatch(write -> write.site.id().equals(version.site())
                                ? write.count > version.count()
                                : write.count > 0
                                        && held(write.site, key).offeredAt.containsKey(version)
                                        && held(write.site, key).offeredAt.get(version) <= write.endedAt);
    }

    /** Every put has its own value, so only a touch makes a second version with that value. */
    private boolean hasCopy(SimSite site, Bytes key, Version version) {
        return versions.get(key).stream()
                .anyMatch(copy ->
                        copy.site().equals(site.id()) && copy.value().equals(version.value()) && !copy.equals(version));
    }

    void onPurge(SimSite site, Bytes key, Row tombstone) {
        Held known = held(site, key);
        if (isUnsharedTombstone(tombstone)) {
            // The key was deleted before its partition had the plan, so no round owes it to another site.
            beforeRounds.getOrDefault(site, new TreeMap<>()).values().forEach(clocks -> clocks.remove(key));
        }
        if (!known.stamp.isAbove(tombstone.stamp())) {
            known.purged = known.purged.merge(known.row.clock());
            known.row = SharedRow.NONE;
            known.stored = Optional.empty();
        }
    }

    private void onRoundBegun(SimSite source, long round) {
        beforeRounds.computeIfAbsent(source, first -> new TreeMap<>()).computeIfAbsent(round, first -> {
            Map<Bytes, VectorClock> clocks = new TreeMap<>();
            run.keys().forEach(key -> clocks.put(key, held(source, key).row.clock()));
            return clocks;
        });
    }

    private void onProgress(SimSite target, SimSite source, Bytes linkKey, LinkProgress progress) {
        Place link = new Place(target, linkKey);
        if (progress.round() <= storedRounds.getOrDefault(link, 0L)) {
            return;
        }
        storedRounds.put(link, progress.round());
        run.counters().rounds++;
        // Rounds that begin together share one row of the counter, so only the last of them has clocks here.
        beforeRounds.get(source).getOrDefault(progress.round(), Map.of()).forEach((key, clock) -> {
            if (run.plan(progress.planVersion()).prefixOf(key).isPresent()
                    && !covers(held(target, key).everSeen.merge(purgedBefore(target, key)), clock)) {
                run.report("key " + key + ": " + target + " has round " + progress.round() + " of " + source
                        + ", but lacks " + clock);
            }
        });
    }

    /** A site that joins later never hears of the keys that the others have purged. */
    private VectorClock purgedBefore(SimSite site, Bytes key) {
        return run.allSites().stream()
                .filter(other -> site.id().joinedIn() > other.id().joinedIn())
                .map(other -> held(other, key).purged)
                .reduce(VectorClock.NONE, VectorClock::merge);
    }

    /** Whether a row that was read at this site includes all writes up to the clock. */
    boolean includes(SimSite site, Bytes key, SharedRow row, VectorClock clock) {
        Held known = held(site, key);
        VectorClock gone = known.purged.merge(known.deletedUnshared).merge(purgedBefore(site, key));
        return covers(row.clock().merge(gone), clock);
    }

    private static boolean covers(VectorClock clock, VectorClock other) {
        return clock.merge(other).equals(clock);
    }

    /** Returns the newest versions that a leader of the site has learned. */
    List<Version> versionsAt(SimSite site, Bytes key) {
        return held(site, key).row.versions();
    }

    /** Counts the shared rows that all sites have stored. */
    long changes() {
        return changes;
    }
}
