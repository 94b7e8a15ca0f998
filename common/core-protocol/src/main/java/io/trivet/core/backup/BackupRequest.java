package io.trivet.core.backup;

import io.trivet.core.data.Bytes;
import io.trivet.core.history.HistoryRules;
import java.util.UUID;

/**
 * A gateway's request to the leader of one partition. Requests and responses may be lost or arrive late.
 *
 * @param number rises with each request of this backup for this partition
 * @param startedBy the number of the {@link Step.Start} that the gateway's copy of the partition began with
 * @param received the number of the last request whose response the gateway has used
 */
public record BackupRequest(int partition, UUID backup, long number, long startedBy, long received, Step step) {
    /** The work that the leader is asked to do. */
    public sealed interface Step {
        /** Starts to note the keys with this prefix that change. */
        record Start(Bytes prefix) implements Step {}

        /** Reads a page from the leader's database. It may be wrong for outdated keys. */
        record Copy(Bytes after, int limit) implements Step {}

        /**
         * Reads the chosen rows of the outdated keys.
         *
         * @param atLeastOne whether a single value may exceed {@code maxBytes}
         * @param holdMillis if positive, the leader first finishes its running writes, and starts none for this long
         */
        record TakeChanges(int maxBytes, boolean atLeastOne, int holdMillis) implements Step {}

        /** Ends the hold. It is {@code DONE} only if the gateway has every change (rule check-after-the-moment). */
        record Check() implements Step {}

        record End() implements Step {}

        /** Belongs to a restore, and needs no {@link Start}. See {@link FencingFloor}. */
        record RaiseFencingFloor(long floor) implements Step {}

        /** Belongs to no backup, but changes the metadata of the partition as a restore does. */
        record InstallHistoryRules(HistoryRules rules) implements Step {}
    }
}
