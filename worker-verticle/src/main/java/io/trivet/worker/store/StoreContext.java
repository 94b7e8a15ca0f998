package io.trivet.worker.store;

import io.trivet.core.Scheduler;
import io.vertx.core.Vertx;
import io.vertx.pgclient.PgConnectOptions;

/**
 * How an event loop reaches the worker's database.
 *
 * @param scheduler of the event loop on which it is used: connections belong to that one
 */
public record StoreContext(Vertx vertx, PgConnectOptions server, StoreSettings settings, Scheduler scheduler) {}
