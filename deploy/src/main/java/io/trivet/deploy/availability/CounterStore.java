package io.trivet.deploy.availability;

import io.vertx.core.Future;

/** The two operations that clients of the strip use. Each ends within a limit. */
interface CounterStore {
    /** Fails with {@link NoAnswerException} when it is not served. */
    Future<Counter> read(FaultTarget.EntryPoint entryPoint, String key);

    /** The next number, if the key still is what was seen. Does not fail. */
    Future<WriteOutcome> write(FaultTarget.EntryPoint entryPoint, String key, Counter current);

    /** A read that is not served. Nothing is wrong with that, but that it is no success. */
    final class NoAnswerException extends Exception {
        private static final long serialVersionUID = 1;

        NoAnswerException(String why) {
            super(why);
        }
    }

    /** What became of a conditional write, as far as its client was told. */
    enum WriteOutcome {
        /** Acknowledged. */
        DONE,
        /** The condition did not hold. */
        REJECTED,
        /** It did not happen, and never will. */
        NOT_DONE,
        /** Nobody knows; it may yet happen. */
        UNKNOWN
    }

    /**
     * What a read found.
     *
     * @param version how often the key has been written; the value is the same number, if all is well
     * @param token what a conditional write has to name
     */
    record Counter(long value, long version, String token) {
        /** No such key. */
        static final Counter ABSENT = new Counter(0, 0, "");

        boolean exists() {
            return version > 0;
        }
    }
}
