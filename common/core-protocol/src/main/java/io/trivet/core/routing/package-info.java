/**
 * The gateway's logic: it finds the leader of a key and retries until the outcome is known or time runs out. Each
 * {@link Gateway} runs on one event loop.
 *
 * <p>Start with {@link OperationDriver}. The exactly-once rules are in {@link RetrySafety}.
 */
package io.trivet.core.routing;
