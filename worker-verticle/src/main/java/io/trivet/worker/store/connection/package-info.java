/** Logs in to PostgreSQL, and checks that the server is safe. Start reading at {@code PostgresConnections}. */
package io.trivet.worker.store.connection;
