/** Runs a worker on Vert.x and PostgreSQL. Start with {@code WorkerServer}. The decisions are in {@code role}. */
package io.trivet.worker;
