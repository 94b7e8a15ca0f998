/**
 * The leader of a partition. Start with {@link Proposer}, {@link AcceptRound} and {@link KeyQueue}. Background work
 * starts in {@link LeaderMaintenance}.
 *
 * <ul>
 *   <li>A row is <i>chosen</i> once a quorum has stored it. Every later leader finds that row or a successor.
 *   <li>A key is <i>known</i> once the leader has learned its chosen row, or that it has none.
 *   <li>An <i>orphan</i> is a row from an earlier ballot that is newer than the chosen row, but is not on a quorum.
 *   <li>To <i>restamp</i> a row is to write it again, unchanged, under the leader's ballot.
 *   <li>A leader is <i>verified</i> once its local replica stores the chosen row of every key that is not cached.
 * </ul>
 */
package io.trivet.core.consensus.leader;
