package io.trivet.core.backup;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.ListedKey;
import io.vertx.core.Future;
import java.util.List;

/** Receives the rows of a backup. The calls for different partitions are interleaved. */
public interface BackupSink {
    /** Each key comes at most once. Any update of the key overrides it, even an earlier update. */
    void copied(int partition, List<ListedKey> values);

    /** The last update of a key is its state in the backup. */
    void updated(int partition, List<ListedKey> values, List<Bytes> deleted);

    /** Everything that the sink has received for this partition is invalid. */
    void discard(int partition);

    /** Succeeds when the sink can take more rows. A failure ends the backup. */
    Future<Void> ready();
}
