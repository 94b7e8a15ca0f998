package io.trivet.core.consensus.protocol;

import io.trivet.core.data.Bytes;

/** The rows of a partition that a page of keys may contain, and where that page starts. */
public sealed interface KeySelection {
    /** Returns the first key that the page may contain. */
    Bytes from();

    /** Returns the selection for the page that follows this row. */
    KeySelection after(ReplicaResponse.RowSummary last);

    /** Every row, in the order of the keys. */
    record All(Bytes from) implements KeySelection {
        @Override
        public All after(ReplicaResponse.RowSummary last) {
            return new All(last.key().successor());
        }
    }

    /** The rows that other replicas may lack, in the order of the keys. See {@link ReplicaStorage#settle}. */
    record Unsettled(Bytes from) implements KeySelection {
        @Override
        public Unsettled after(ReplicaResponse.RowSummary last) {
            return new Unsettled(last.key().successor());
        }
    }

    /** The rows whose {@link io.trivet.core.data.KeyState#dueAt} is at most {@code until}, by that time and by key. */
    record Due(long until, long fromMillis, Bytes from) implements KeySelection {
        public static Due until(long wallClockMillis) {
            return new Due(wallClockMillis, 0, Bytes.EMPTY);
        }

        @Override
        public Due after(ReplicaResponse.RowSummary last) {
            return new Due(until, last.dueAt(), last.key().successor());
        }
    }
}
