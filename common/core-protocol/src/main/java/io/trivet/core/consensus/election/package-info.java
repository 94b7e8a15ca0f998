/**
 * Wins, keeps and gives up the right to lead a partition. It knows ballots, but no rows.
 *
 * <ol>
 *   <li>{@link BallotGenerator} makes a ballot above all that this node has seen.
 *   <li>{@link Leadership} lets a {@link Proposer} collect promises from a quorum (Paxos phase one).
 *   <li>That proposer sends all later requests. {@link RetryingRequest} resends each until enough replicas answer.
 *   <li>Before a read is answered, {@link ReadConfirmation} asks a quorum whether the ballot still holds.
 *   <li>{@link BallotRenewal} waits for the {@link RunningWork} and takes a higher ballot, for example before a purge.
 *   <li>The leadership ends when a replica reports a higher promise, or when the leader resigns.
 * </ol>
 */
package io.trivet.core.consensus.election;
