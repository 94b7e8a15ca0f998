package io.trivet.benchmark.faults;

import io.trivet.benchmark.faults.FaultTarget.EntryPoint;
import io.trivet.support.LocalHttpClient.NotSentException;
import io.vertx.core.Future;

/** The two operations that the demo's clients need from a store. Both complete within a timeout. */
interface CounterStore {
    /** Fails with {@link NoAnswerException} if the store is unavailable. */
    Future<Counter> read(EntryPoint entryPoint, String key);

    /** Writes the next value if the counter still equals {@code current}. The future never fails. */
    Future<WriteOutcome> write(EntryPoint entryPoint, String key, Counter current);

    /** Whether a completed read is a success, as a completed write is. */
    default boolean countsReads() {
        return true;
    }

    /** The store did not serve a read. This lowers its availability, but is not a consistency violation. */
    final class NoAnswerException extends Exception {
        private static final long serialVersionUID = 1;

        NoAnswerException(String reason) {
            super(reason);
        }
    }

    /** The outcome of a conditional write, as far as the client knows. */
    enum WriteOutcome {
        DONE,
        /** The condition did not hold. */
        REJECTED,
        /** The write was not applied and never will be. */
        NOT_DONE,
        /** The write may have been applied, or may still be applied later. */
        UNKNOWN;

        static WriteOutcome of(Throwable failure) {
            return failure instanceof NotSentException ? NOT_DONE : UNKNOWN;
        }
    }

    /**
     * The result of a read.
     *
     * @param version the number of writes to the key, which must equal the value
     * @param token the ETag or revision for the next conditional write
     */
    record Counter(long value, long version, String token) {
        static final Counter ABSENT = new Counter(0, 0, "");

        boolean exists() {
            return version > 0;
        }
    }
}
