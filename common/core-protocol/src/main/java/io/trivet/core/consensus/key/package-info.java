/**
 * The work on one key at its leader. A row is <i>chosen</i> once a quorum has stored it.
 *
 * <ol>
 *   <li>A {@link PendingOperation} enters the {@link KeyQueue}, and waits in its {@link Backlog}.
 *   <li>{@link KeyLearner} finds the {@link ChosenRow}, which makes the key <i>known</i>. If too few replicas store
 *       the newest row, it <i>restamps</i> that row: it writes the row again under the leader's ballot.
 *   <li>{@link KeyBatch} turns the waiting writes into one row, and {@link AcceptRound} has it chosen (Paxos phase
 *       two).
 *   <li>A read of a known key skips these steps, unless the key has an intent or has expired.
 *   <li>A transaction's intent blocks the key. {@link IntentResolver} ends the intent if its gateway does not.
 * </ol>
 */
package io.trivet.core.consensus.key;
