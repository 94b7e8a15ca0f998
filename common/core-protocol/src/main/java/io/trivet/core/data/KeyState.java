package io.trivet.core.data;

import java.util.Optional;

/**
 * The replicated state of a key: everything in its {@link Row} except the stamp.
 *
 * @param etag the stamp of the write that produced the content; it survives restamping (rule one-etag-per-write)
 * @param version 0 while the key is absent, 1 when it is created, and one more with each change of value or expiry
 * @param expiresAt wall-clock milliseconds, or {@link #NEVER}
 * @param writtenAt wall-clock milliseconds of the last change; a tombstone's grace period starts here
 */
public record KeyState(
        Content content,
        RowStamp etag,
        long version,
        long expiresAt,
        long writtenAt,
        KeyClock clock,
        RecentOperations recent,
        IntentAndDecisions transactions,
        StoredHistory history) {
    public static final long NEVER = Long.MAX_VALUE;

    /** A leader finds intents by this {@link #dueAt}, which only their rows have (rule new-leader-loads-intents). */
    public static final long INTENT_DUE_AT = 0;

    /** Creates the state of a key that no transaction has used, and that has no history. */
    public KeyState(
            Content content,
            RowStamp etag,
            long version,
            long expiresAt,
            long writtenAt,
            KeyClock clock,
            RecentOperations recent) {
        this(content, etag, version, expiresAt, writtenAt, clock, recent, IntentAndDecisions.NONE, StoredHistory.NONE);
    }

    /** Returns the state of a key without a row. The arguments come from the {@link PartitionMetadata}. */
    public static KeyState absent(long purgedFencingNumber, OperationId newestPurgedId) {
        return new KeyState(
                Content.TOMBSTONE,
                RowStamp.NONE,
                0,
                NEVER,
                0,
                KeyClock.of(purgedFencingNumber),
                RecentOperations.droppedUpTo(newestPurgedId));
    }

    public KeyState withWrittenAt(long wallClockMillis) {
        return new KeyState(content, etag, version, expiresAt, wallClockMillis, clock, recent, transactions, history);
    }

    /** Replaces the bytes of a value, and keeps its media type. A tombstone stays as it is. */
    public KeyState withValueBytes(Bytes bytes) {
        Content other = isPresent() ? new Content.Value(bytes, content.mediaType()) : content;
        return new KeyState(other, etag, version, expiresAt, writtenAt, clock, recent, transactions, history);
    }

    /** Returns the state as a reader sees it, which also lacks intent, decisions and history. */
    public KeyState withoutRecentOperations() {
        return new KeyState(content, etag, version, expiresAt, writtenAt, clock, RecentOperations.NONE);
    }

    public KeyState withClock(KeyClock other) {
        return new KeyState(content, etag, version, expiresAt, writtenAt, other, recent, transactions, history);
    }

    public KeyState withRecentOperations(RecentOperations operations) {
        return new KeyState(content, etag, version, expiresAt, writtenAt, clock, operations, transactions, history);
    }

    public KeyState withTransactions(IntentAndDecisions other) {
        return new KeyState(content, etag, version, expiresAt, writtenAt, clock, recent, other, history);
    }

    public KeyState withHistory(StoredHistory other) {
        return other == history
                ? this
                : new KeyState(content, etag, version, expiresAt, writtenAt, clock, recent, transactions, other);
    }

    public Optional<Intent> intent() {
        return transactions.intent();
    }

    /** Returns the newest id of a write or a transaction that this key has seen. */
    public OperationId newestId() {
        return OperationId.max(recent.newestId(), transactions.decisions().newestId());
    }

    /** Returns the size of the value, the history, the intent and conflicting versions. All other fields are small. */
    public int variableBytes() {
        return content.length()
                + history.bytes().length()
                + clock.shared().length()
                + (intent().isPresent() ? intent().get().variableBytes() : 0);
    }

    /** Grows with each change. Unlike the version, it survives a deletion and a purge. */
    public long fencingNumber() {
        return clock.fencingNumber();
    }

    public boolean isPresent() {
        return content.isValue();
    }

    /**
     * Returns when a value or an earlier version expires, or else when a tombstone's grace period starts. Sweeps ignore
     * the row until then.
     */
    public long dueAt() {
        long dueAt = isPresent() || !history.isEmpty() ? Math.min(expiresAt, history.dueAt()) : writtenAt;
        return intent().isPresent() ? INTENT_DUE_AT : Math.max(INTENT_DUE_AT + 1, dueAt);
    }

    /** A value does not expire under an intent, because the transaction has seen it (rule intent-keeps-its-row). */
    public boolean isExpired(long wallClockMillis) {
        return isPresent() && expiresAt <= wallClockMillis && intent().isEmpty();
    }

    /** A value, or a tombstone for a deleted key. */
    public sealed interface Content {
        /** Values above this size are slow to transfer, so they are throttled. */
        int LARGE_BYTES = 64 << 10;

        record Value(Bytes bytes, String mediaType) implements KeyState.Content {
            /** The replacement character for bytes that are not valid UTF-8. */
            private static final char UNDECODABLE = '\uFFFD';

            @Override
            public String toString() {
                String text = bytes.text();
                boolean printable = text.chars().noneMatch(c -> Character.isISOControl(c) || c == UNDECODABLE);
                return printable ? "=" + text : "=(" + bytes.length() + " bytes)";
            }
        }

        record Tombstone() implements KeyState.Content {
            @Override
            public String toString() {
                return "deleted";
            }
        }

        Tombstone TOMBSTONE = new Tombstone();

        /** Returns the size of the value in bytes, or 0 for a tombstone. */
        default int length() {
            return this instanceof Value value ? value.bytes().length() : 0;
        }

        /** Is empty for a tombstone. */
        default String mediaType() {
            return "";
        }

        default Optional<Bytes> value() {
            return this instanceof Value value ? Optional.of(value.bytes()) : Optional.empty();
        }

        default boolean isValue() {
            return this instanceof Value;
        }
    }
}
