package io.trivet.core.sharing;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The rules for the rows of one shared prefix, at this site. */
public record SharedKeyRules(PartitionSharing partition, SitePlan.Prefix prefix) {
    /** A row without a home can hold a value of every site. */
    public static final int MAX_BYTES_WITHOUT_HOME = 256 << 10;

    /** Restores use the fencing numbers below this one. */
    public static final long FIRST_HOME_NUMBER = 1L << 49;

    private static final int MAX_TOUCHED_VERSIONS = 16;
    private static final long NUMBERS_PER_PLAN = 1L << 40;
    private static final long STEPS_PER_SITE = 1L << 32;

    /** Fits the floor of every restore into the first half of a plan's numbers. */
    private static final long RESTORE_FLOOR_DIVISOR = FIRST_HOME_NUMBER / (NUMBERS_PER_PLAN / 2);

    /**
     * The next state of a row after a merge or an expiry.
     *
     * @param hasOtherVersions false if only the clocks have changed
     */
    public record Change(KeyState.Content content, long expiresAt, Bytes shared, boolean hasOtherVersions) {}

    /** A new home waits for a round from every other site. The old home has then stopped, and its writes are here. */
    public boolean isAtHome() {
        return isHomeInPlan() && partition.homeUpTo() >= prefix.homeSince();
    }

    public boolean isBecomingHome() {
        return isHomeInPlan() && !isAtHome();
    }

    private boolean isHomeInPlan() {
        return prefix.home().equals(Optional.of(partition.self()));
    }

    /** Without a home, no site can promise that it is the only one to create a key, count or hold a lock. */
    public boolean allows(Operation.Action action, Precondition condition, boolean inTransaction) {
        if (prefix.home().isPresent()) {
            return isAtHome();
        }
        boolean replaces = action instanceof Operation.Action.Put
                || action instanceof Operation.Action.Delete
                || action instanceof Operation.Action.Touch;
        return replaces
                && !inTransaction
                && action.valueBytes() <= MAX_BYTES_WITHOUT_HOME
                && condition.ifNoneMatch() instanceof Precondition.Match.NotGiven;
    }

    /**
     * The numbers of a home exceed those of earlier homes, even of their lost writes
     * (rule home-owns-expiry-and-numbers).
     *
     * @param restoreFloor tells two restores of one backup apart, which get the same version of the plan
     *     (rule restore-skips-plan-versions)
     */
    public long fencingFloor(long restoreFloor) {
        return isAtHome() ? firstNumberOf(prefix.homeSince()) + restoreFloor / RESTORE_FLOOR_DIVISOR : 0;
    }

    /** Two clusters issue the same ballots. Different steps keep the ETag of one site from matching at another. */
    public long firstStep() {
        SitePlan plan = partition.plan();
        return (plan.version() * SitePlan.MAX_SITES
                        + plan.sites().headMap(partition.self()).size())
                * STEPS_PER_SITE;
    }

    private static long firstNumberOf(int planVersion) {
        return FIRST_HOME_NUMBER + planVersion * NUMBERS_PER_PLAN;
    }

    /** A row that was last changed before it was shared counts as a write of this site. */
    public SharedRow read(KeyState state) {
        return stored(state)
                .filter(stored -> stored.validFrom() == validFrom())
                .map(stored -> stored.toRow(state))
                .orElseGet(() -> state.etag().equals(RowStamp.NONE) ? SharedRow.NONE : asOwnWrite(state));
    }

    /** Returns the rounds that a causal read of this state must wait for. */
    public static VectorClock roundsBefore(KeyState state) {
        return stored(state).map(stored -> stored.hidden().after()).orElse(VectorClock.NONE);
    }

    /** Returns empty unless the key has changed while it was shared. */
    public static Optional<SharedRow> storedRow(KeyState state) {
        return stored(state).map(stored -> stored.toRow(state));
    }

    /** Counts the unexpired versions that a row stores besides its value. */
    public static long conflicts(Bytes shared, long wallClockMillis) {
        return shared.isEmpty()
                ? 0
                : SiteCodec.decodeStored(shared).hidden().versions().stream()
                        .filter(version -> !version.isExpired(wallClockMillis))
                        .count();
    }

    private static Optional<StoredVersions> stored(KeyState state) {
        return Optional.of(state.clock().shared())
                .filter(bytes -> !bytes.isEmpty())
                .map(SiteCodec::decodeStored);
    }

    /** Clocks from an earlier time of sharing may cover writes whose tombstones are purged. */
    private int validFrom() {
        return prefix.sharedSince(partition.self());
    }

    private SharedRow asOwnWrite(KeyState state) {
        // The count must not look like that of a home.
        long count = Math.min(state.fencingNumber(), firstNumberOf(prefix.sharedIn()) - 1);
        return replace(SharedRow.NONE, count, state.content(), state.writtenAt(), state.expiresAt());
    }

    /** A write replaces all versions that this site holds (rule keep-concurrent-versions). */
    private SharedRow replace(SharedRow row, long count, KeyState.Content content, long writtenAt, long expiresAt) {
        List<Version> versions = content instanceof KeyState.Content.Value value
                ? List.of(new Version(partition.self(), count, writtenAt, expiresAt, value))
                : List.of();
        return new SharedRow(row.clock().raise(partition.self(), count), row.after(), versions);
    }

    /**
     * Returns the shared bytes of the row after a put or a delete.
     *
     * @param causalRound 0 unless the write belongs to a causal session
     */
    public Bytes write(KeyState before, long count, KeyState.Content content, long wallClockMillis, long causalRound) {
        SharedRow written = replace(read(before), count, content, wallClockMillis, KeyState.NEVER);
        VectorClock after = written.after().raise(partition.self(), causalRound);
        SharedRow row = new SharedRow(written.clock(), after, written.versions());
        return SiteCodec.encode(
                StoredVersions.of(validFrom(), row, row.versions().stream().findAny()));
    }

    /**
     * Returns the shared bytes of the row after a touch, or empty if its conflict is too large. Only a new version can
     * carry the new expiry to other sites. It keeps the time and all other values, so it hides no later write
     * (rule expire-or-touch-one-version).
     */
    public Optional<Bytes> touch(KeyState before, long count, long causalRound) {
        SharedRow row = read(before);
        Predicate<Version> replaced = version -> isAtHome() || version.value().equals(before.content());
        List<Version> kept = row.without(replaced).versions();
        // Each kept version may be this site's own. If other sites do not get the touches, nothing ever replaces them.
        int keptBytes = kept.stream().mapToInt(other -> other.value().length()).sum();
        if (kept.size() >= MAX_TOUCHED_VERSIONS
                || keptBytes > 0 && keptBytes + before.content().length() > MAX_BYTES_WITHOUT_HOME) {
            return Optional.empty();
        }
        // With equal times, the id of this site could make other sites show another version.
        long writtenAt = row.versions().stream()
                .mapToLong(version -> version.writtenAt() + (replaced.test(version) ? 0 : 1))
                .reduce(0, Math::max);
        SiteId self = partition.self();
        SharedRow hidden =
                new SharedRow(row.clock().raise(self, count), row.after().raise(self, causalRound), kept);
        StoredVersions.Origin shown = new StoredVersions.Origin(self, count, writtenAt);
        return Optional.of(SiteCodec.encode(new StoredVersions(validFrom(), hidden, Optional.of(shown))));
    }

    /**
     * Returns empty if the row is malformed, belongs to another plan (rule link-only-equal-plans), or may predate a
     * purge (rule refuse-rounds-before-receipt).
     */
    public Optional<SharedRow> admit(Operation.Action.Merge merge) {
        return SiteCodec.decodePulled(merge.pulled())
                .filter(pulled -> pulled.planHash() == partition.planHash())
                .filter(pulled ->
                        pulled.round() >= partition.receiptOf(pulled.source()).round())
                .map(PulledRow::row);
    }

    /** Another site could otherwise grow a row without end, by sending versions of invented sites. */
    public boolean hasRoom(KeyState state, SharedRow theirs) {
        return withoutEarlierHomes(read(state).merge(theirs)).isWithinLimits();
    }

    /** Returns empty if nothing changes, or the row would echo forever (rule drop-only-covered-versions). */
    public Optional<Change> merge(KeyState state, SharedRow theirs, long wallClockMillis) {
        SharedRow own = read(state);
        SharedRow merged = withoutEarlierHomes(own.merge(theirs));
        return merged.equals(own) ? Optional.empty() : Optional.of(change(state, merged, wallClockMillis));
    }

    /** The last write of an earlier home can arrive late, if its outcome was unknown. The later home wins. */
    private SharedRow withoutEarlierHomes(SharedRow row) {
        long newest = row.clock().highestCount();
        boolean writtenByHome = prefix.home().isPresent() && newest > firstNumberOf(prefix.sharedIn());
        return row.without(version -> writtenByHome && version.count() < newest);
    }

    /** Returns empty if no version is due. */
    public Optional<Change> expire(KeyState state, long wallClockMillis) {
        SharedRow row = read(state);
        boolean due = state.isExpired(wallClockMillis)
                || !withoutExpired(row, wallClockMillis).equals(row);
        return due ? Optional.of(change(state, row, wallClockMillis)) : Optional.empty();
    }

    /** A copy only hides an expired version, or its fast clock could end a lock (rule home-owns-expiry-and-numbers). */
    private SharedRow withoutExpired(SharedRow row, long wallClockMillis) {
        boolean mayExpire = prefix.home().isEmpty() || isAtHome();
        return row.without(version -> mayExpire && version.isExpired(wallClockMillis));
    }

    private Change change(KeyState before, SharedRow changed, long wallClockMillis) {
        SharedRow row = withoutExpired(changed, wallClockMillis);
        Optional<Version> shown = row.shown(wallClockMillis);
        KeyState.Content content = shown.<KeyState.Content>map(Version::value).orElse(KeyState.Content.TOMBSTONE);
        return new Change(
                content,
                shown.map(Version::expiresAt).orElse(KeyState.NEVER),
                SiteCodec.encode(StoredVersions.of(validFrom(), row, shown)),
                !row.versions().equals(read(before).versions()) || !content.equals(before.content()));
    }

    /** A site that lacks the tombstone would send the deleted value back (rule purge-only-with-receipts). */
    public boolean mayPurge(Row tombstone) {
        return read(tombstone.state()).versions().isEmpty()
                && partition.plan().sitesBesides(partition.self()).stream()
                        .allMatch(site -> partition
                                .receiptOf(site)
                                .ballot()
                                .isAbove(tombstone.stamp().ballot()));
    }
}
