package io.trivet.worker.store;

import io.trivet.core.data.Bytes;
import io.vertx.sqlclient.Tuple;

/** The first {@code limit} rows of a partition, starting at the key {@code from}. */
record KeyRange(int partition, Bytes from, int limit) {
    /** Appends the parameters {@code $3} to {@code $5} of a query. */
    void addTo(Tuple parameters) {
        parameters.addValue(partition).addValue(RowColumns.buffer(from)).addValue(limit);
    }
}
