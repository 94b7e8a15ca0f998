/**
 * A leader's background work. {@link LeaderMaintenance} runs one task at a time, in this order:
 *
 * <ol>
 *   <li>{@link NewLeaderVerification} makes the leader <i>verified</i>: its own replica has each chosen row that is not
 *       cached.
 *   <li>{@link JoiningReplicaSync} fills new replicas.
 *   <li>{@link AntiEntropy} finds what replicas lack, by a {@link ReplicaComparison} if necessary. {@link KeyRepair}
 *       sends it, or overwrites an <i>orphan</i>: a row of an earlier ballot above the chosen row, but on no quorum.
 *   <li>{@link SettledRowMarker} spares later comparisons the rows that all replicas have.
 *   <li>{@link ExpirySweep} deletes expired values and starts each {@link TombstonePurge}. {@link Scrub} slowly
 *       compares all rows.
 * </ol>
 */
package io.trivet.core.consensus.maintenance;
