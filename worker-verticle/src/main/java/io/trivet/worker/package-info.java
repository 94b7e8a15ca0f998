/**
 * The worker node, which stores replicas in its own PostgreSQL and leads partitions. A worker divides its partitions
 * among lanes: event loops with their own database connections.
 *
 * <p>Start reading at {@link io.trivet.worker.WorkerServer}, then {@link io.trivet.worker.Lane}.
 */
package io.trivet.worker;
