/**
 * Computes a key's next row from its state and some operations. This package sends and stores nothing.
 *
 * <ol>
 *   <li>{@link WriteBatchApplier} first deletes a value that has expired.
 *   <li>{@link IdempotencyCheck} recognizes a repeated write, which then gets its first reply again.
 *   <li>A write is <i>declined</i> if the key's state rules it out, for example by a failed precondition.
 *       It is <i>rejected</i> if the leader does not evaluate it at all, for example because its id is too old.
 *   <li>Any other write changes the state. {@link IntentApplier} does that for the steps of transactions.
 *   <li>The last state becomes the row, together with the replies that it must remember.
 * </ol>
 */
package io.trivet.core.consensus.apply;
