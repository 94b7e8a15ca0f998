/** The list of a node's caches, budgets and queues, which the metrics, the diagnosis and the checks at rest read. */
package io.trivet.core.limit;
