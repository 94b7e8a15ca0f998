/**
 * A worker's storage in PostgreSQL. The tables are described in {@code schema.sql}.
 *
 * <p>Start reading at {@code PostgresStore}. {@code Fence} explains why an old connection cannot read or write.
 */
package io.trivet.worker.store;
