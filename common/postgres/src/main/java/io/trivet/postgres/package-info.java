/**
 * Real PostgreSQL servers for tests and {@code deploy/local}, without an installation. Start with {@link
 * io.trivet.postgres.PostgresServer}.
 */
package io.trivet.postgres;
