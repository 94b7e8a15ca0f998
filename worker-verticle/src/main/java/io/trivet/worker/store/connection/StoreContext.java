package io.trivet.worker.store.connection;

import io.trivet.core.Scheduler;
import io.vertx.core.Vertx;
import io.vertx.pgclient.PgConnectOptions;
import java.util.function.Supplier;

/**
 * Everything that an event loop needs to connect to the worker's database.
 *
 * @param server gives the options for the next connection, because a password can change
 * @param scheduler the scheduler of the event loop that will own the connections
 */
public record StoreContext(
        Vertx vertx, Supplier<PgConnectOptions> server, StoreSettings settings, Scheduler scheduler) {}
