package io.trivet.worker.store;

import io.trivet.core.Scheduler;
import io.vertx.core.Vertx;
import io.vertx.pgclient.PgConnectOptions;

/**
 * Everything that an event loop needs to connect to the worker's database.
 *
 * @param scheduler the scheduler of the event loop that will own the connections
 */
public record StoreContext(Vertx vertx, PgConnectOptions server, StoreSettings settings, Scheduler scheduler) {}
