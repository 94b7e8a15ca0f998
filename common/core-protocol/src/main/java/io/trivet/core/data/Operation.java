package io.trivet.core.data;

import java.util.Optional;
import java.util.UUID;

/**
 * One client operation on one key.
 *
 * @param fingerprint a hash of the request, which distinguishes a retry from a different request with the same id
 * @param gateway the gateway session that drives the operation
 * @param answeredBelow that gateway has answered all its operations with a lower id
 */
public record Operation(
        OperationId id,
        Bytes key,
        Action action,
        Precondition precondition,
        int fingerprint,
        int gateway,
        OperationId answeredBelow,
        Author author) {

    public boolean isRead() {
        return action instanceof Action.Get;
    }

    public Operation withAction(Action other) {
        return new Operation(id, key, other, precondition, fingerprint, gateway, answeredBelow, author);
    }

    /** The read or write to perform. */
    public sealed interface Action
            permits Action.Get,
                    Action.Put,
                    Action.Delete,
                    Action.Increment,
                    Action.Touch,
                    Action.Revert,
                    Action.Erase,
                    Action.OnLock,
                    Action.Causal,
                    Action.Merge,
                    TransactionStep {
        /** The value never expires. */
        long NO_TTL = 0;

        /**
         * Reads the value.
         *
         * @param maxBytes if the value is larger, the leader returns only its size, so that the gateway can reserve
         *     memory first
         * @param evenIfDeleted whether the leader also returns the tombstone of a shared key, which has a clock
         * @param withHistory whether the leader also returns the key's history, even with a tombstone
         */
        record Get(int maxBytes, boolean evenIfDeleted, boolean withHistory) implements Operation.Action {
            public static final int ANY_SIZE = 0;
            public static final Get WITH_HISTORY = new Get(ANY_SIZE, false, true);

            public Get() {
                this(ANY_SIZE);
            }

            public Get(int maxBytes) {
                this(maxBytes, false, false);
            }

            public boolean accepts(int size) {
                return maxBytes == ANY_SIZE || size <= maxBytes;
            }
        }

        /** @param saved present if the value comes from a backup; it replaces {@code ttlMillis} */
        record Put(Bytes value, String mediaType, long ttlMillis, Optional<Saved> saved) implements Operation.Action {
            public Put(Bytes value, String mediaType, long ttlMillis) {
                this(value, mediaType, ttlMillis, Optional.empty());
            }

            /** The version of an existing key never falls. Otherwise an outdated condition could match it again. */
            public long versionAfter(long present) {
                return Math.max(present + 1, saved.map(Saved::version).orElse(0L));
            }
        }

        /** The version and the expiry that a key had in a backup. */
        record Saved(long version, long expiresAt) {}

        record Delete() implements Operation.Action {}

        /**
         * Adds to a decimal value. An absent key counts as 0.
         *
         * @param ttlMillis applies only if the increment creates the key; an existing key keeps its expiry
         * @param max the increment is declined if it would raise the value above this number
         * @param min the increment is declined if it would lower the value below this number
         */
        record Increment(long delta, long ttlMillis, long max, long min) implements Operation.Action {
            public static final long NO_MIN = Long.MIN_VALUE;

            public Increment(long delta) {
                this(delta, NO_TTL, Long.MAX_VALUE, NO_MIN);
            }

            /** Accepts only ASCII digits and a sign, although {@link Long#parseLong} knows other digits too. */
            public static long parseDecimal(Bytes bytes) {
                for (byte each : bytes.array()) {
                    if (each < '0' && each != '-' && each != '+' || each > '9') {
                        throw new NumberFormatException("not a decimal number");
                    }
                }
                return Long.parseLong(bytes.text());
            }

            public boolean hasMin() {
                return min != NO_MIN;
            }
        }

        /** Sets a new time to live, and keeps the value and its ETag. */
        record Touch(long ttlMillis) implements Operation.Action {}

        /**
         * Restores a version from the key's history.
         *
         * @param from the fencing number that the key must still have
         * @param to the fencing number of the version
         */
        record Revert(long from, long to) implements Operation.Action {
            public static final long TO_ABSENT = 0;
        }

        /** Removes all earlier versions from the key's history. The reply's counter is their number. */
        record Erase() implements Operation.Action {}

        /** Changes the lock that is stored in the key. The client chooses a new lease id for each acquisition. */
        sealed interface OnLock extends Operation.Action {
            int MAX_PERMITS = 1_000;
            int MAX_LEASE_MILLIS = 86_400_000;

            UUID leaseId();
        }

        /** Takes the lock if it is this lease's turn. Otherwise the lease waits in the queue for {@code waitMillis}. */
        record Acquire(UUID leaseId, String owner, int permits, int leaseMillis, int waitMillis) implements OnLock {
            public Acquire withWait(int millis) {
                return new Acquire(leaseId, owner, permits, leaseMillis, millis);
            }
        }

        record Renew(UUID leaseId) implements OnLock {}

        record Release(UUID leaseId) implements OnLock {}

        /**
         * Reports that the client of an {@link Acquire} has disconnected.
         *
         * @param fencingNumber that of the grant that could not be delivered, or 0
         */
        record Abandon(UUID leaseId, long fencingNumber) implements OnLock {}

        /**
         * A write of a causal session.
         *
         * @param round the round of this site that carries everything that the session has seen (rule wait-for-causes)
         */
        record Causal(Operation.Action write, long round) implements Operation.Action {}

        /** Brings the row of another site. Only the package {@code core.sharing} reads these bytes. */
        record Merge(Bytes pulled) implements Operation.Action {}

        /** Returns the size of the value that the action carries to the leader. */
        default int valueBytes() {
            return switch (this) {
                case Put put -> put.value.length();
                case TransactionStep.WriteIntent intent ->
                    intent.write().map(Action::valueBytes).orElse(0);
                case Causal causal -> causal.write.valueBytes();
                case Merge merge -> merge.pulled.length();
                default -> 0;
            };
        }

        /** Returns the expected size of the value if it exceeds {@link KeyState.Content#LARGE_BYTES}, otherwise 0. */
        default int largeBytes() {
            int bytes = this instanceof Get get ? get.maxBytes : valueBytes();
            return bytes > KeyState.Content.LARGE_BYTES ? bytes : 0;
        }
    }
}
