/**
 * A leader keeps four records of the rows that it sends. {@link SentRows} holds them.
 *
 * <ol>
 *   <li>Before a row is sent, {@link WriteObservers} may delay it. Backups and linked sites observe writes.
 *   <li>{@link SentKeyFilter} records the key of a copied row, because no purge of it may run under the same ballot.
 *   <li>{@link UnsettledWrites} counts the write until each replica has stored the row or has missed it.
 *   <li>{@link MissedWrites} records the replicas that did not answer in time, so that they are repaired later.
 * </ol>
 */
package io.trivet.core.consensus.tracking;
