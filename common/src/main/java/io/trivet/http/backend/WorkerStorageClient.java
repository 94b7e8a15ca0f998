package io.trivet.http.backend;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.data.Stamp;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.Optional;

/**
 * What single workers store, right or wrong: it may be older than what was acknowledged, and may even never have been
 * chosen. Futures fail with {@link UnavailableException} when the worker does not answer in time.
 */
public interface WorkerStorageClient {
    /** @param worker its number */
    Future<Optional<Row>> row(int worker, Bytes key, long timeoutMillis);

    /**
     * The keys of a worker in byte order, whatever their partition; tombstones left out. A page may be shorter than
     * asked for, and should hold no more than a megabyte or two of values.
     */
    Future<KeyListing.Page> page(int worker, Bytes after, int limit, boolean values, long timeoutMillis);

    /**
     * The members of the key's partition that store this write or a newer one. Asks until {@code enough} of them do, or
     * the time is over, and then says who was seen to; never fails.
     *
     * @param atLeast the ETag of the write, which is the stamp that its row had or was above of
     */
    Future<WorkerSet> holders(Bytes key, Stamp atLeast, int enough, long timeoutMillis);
}
