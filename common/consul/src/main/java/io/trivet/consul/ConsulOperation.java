package io.trivet.consul;

import java.util.Locale;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.Bytes;

/** One operation of a transaction. A plain write is a transaction with one operation. */
record ConsulOperation(Verb verb, Bytes key, Bytes value, long flags, long index, String session) {
    enum Verb {
        SET, CAS, LOCK, UNLOCK, DELETE, DELETE_CAS, GET, GET_OR_EMPTY, CHECK_INDEX, CHECK_SESSION, CHECK_NOT_EXISTS;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Returns the action that counts for permissions and for the audit log. */
    Action action() {
        return switch (verb) {
            case SET, CAS, LOCK, UNLOCK -> new Action.Put(value, "", Action.NO_TTL);
            case DELETE, DELETE_CAS -> new Action.Delete();
            default -> new Action.Get();
        };
    }

    boolean isWrite() {
        return !(action() instanceof Action.Get);
    }

    boolean isLock() {
        return verb == Verb.LOCK;
    }
}
