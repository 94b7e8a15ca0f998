/**
 * The leader of a partition. Start with {@link Proposer}, {@link AcceptRound} and {@link KeyQueue}. Background work
 * starts in {@link LeaderMaintenance}.
 *
 * <ul>
 *   <li>A row is <i>chosen</i> once a quorum has stored it. Every later leader finds that row or a successor.
 *   <li>A key is <i>known</i> once the leader has learned its chosen row, or that it has none.
 *   <li>An <i>orphan</i> is a row from an earlier ballot that is newer than the chosen row, but is not on a quorum.
 *   <li>A write is <i>declined</i> if the key's state rules it out, for example by a failed precondition.
 *   <li>An operation is <i>rejected</i> if the leader does not evaluate it at all, for example under overload.
 *   <li>To <i>restamp</i> a row is to write it again, unchanged, under the leader's ballot.
 *   <li>A leader is <i>verified</i> once its local replica stores the chosen row of every key that is not cached.
 * </ul>
 */
package io.trivet.core.consensus.leader;
