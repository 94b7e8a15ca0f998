package io.trivet.http.backend;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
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
}
