package io.trivet.core.consensus.protocol;

import io.trivet.core.data.Bytes;
import java.util.Optional;

/** A query has met a row that the disk cannot deliver, or that does not match its digest. The storage stays usable. */
public final class UnreadableRowException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final int partition;
    private final transient Optional<Bytes> key;

    public UnreadableRowException(int partition, Bytes key) {
        this(partition, Optional.of(key));
    }

    /** @param key empty if a list has met a bad page; reads of rows always know the key */
    public UnreadableRowException(int partition, Optional<Bytes> key) {
        super("a row of partition " + partition + " is damaged", null, false, false);
        this.partition = partition;
        this.key = key;
    }

    public int partition() {
        return partition;
    }

    public Optional<Bytes> key() {
        return key;
    }
}
