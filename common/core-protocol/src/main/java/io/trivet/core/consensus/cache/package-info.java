/**
 * Keeps the keys that a leader knows, so that it need not learn them again.
 *
 * <ol>
 *   <li>{@link KeyCache} gives each key that is used a queue. It packs the key early unless the key is used again.
 *   <li>A key is <i>dirty</i> while the leader's own replica may not store its chosen row. It cannot be evicted then.
 *   <li>A full cache moves idle keys to {@link PackedRows}. A full {@link RowArena} drops the oldest in turn.
 *   <li>{@link KeyCacheBudget} limits the memory of all caches in a lane.
 *   <li>The leader clears its cache when another leader may have written.
 * </ol>
 */
package io.trivet.core.consensus.cache;
