package io.trivet.core.backup;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Intent;
import io.trivet.core.data.ListedKey;
import java.util.List;
import java.util.Map;

/**
 * A leader's response to a {@link BackupRequest}. Each listed key has its value.
 *
 * @param intents those of the changed keys, and those of committed anchors outside the backup's prefix
 */
public record BackupResponse(Status status, List<ListedKey> values, List<Bytes> deleted, Map<Bytes, Intent> intents) {

    public BackupResponse(Status status, List<ListedKey> values, List<Bytes> deleted) {
        this(status, values, deleted, Map.of());
    }

    public enum Status {
        DONE,
        /** The leader has more rows or changes. */
        MORE,
        /** The worker is not a verified leader, or cannot take the request now. Repeat the request later. */
        NOT_NOW,
        /** The leader does not know all changes since the start, so the partition must be copied again. */
        START_AGAIN,
        /** Like {@link #NOT_NOW}, but a key in doubt is the reason. */
        IN_DOUBT,
        /** The lane serves as many other backups as it may. */
        FULL
    }

    public static BackupResponse of(Status status) {
        return new BackupResponse(status, List.of(), List.of());
    }

    public boolean isServed() {
        return status == Status.DONE || status == Status.MORE;
    }
}
