package io.trivet.core.data;

import java.util.List;
import java.util.Optional;

/**
 * A transaction's claim on one key. It blocks the key until it is applied or dropped (rule intent-blocks-key).
 *
 * @param stamp names the intent (rule name-intent-by-stamp), and is the ETag of the next value
 * @param transaction the transaction's id, which also tells its age
 * @param attempt a random number, by which the leader recognizes a repeated request for this intent
 * @param patienceMillis the leader tries to abort the transaction if the intent is still there after this time
 * @param anchor the intent that holds the decision. It is empty if this intent is the anchor.
 * @param next the state after a commit. Its only recent operation is the transaction. It is empty if the transaction
 *     only reads the key.
 * @param committed the transaction's other intents, once it is committed. Only an anchor has this list.
 * @param commitInfo is stored with that list, so that a new leader of the anchor sends the same time
 */
public record Intent(
        RowStamp stamp,
        OperationId transaction,
        long attempt,
        int patienceMillis,
        Optional<Name> anchor,
        Optional<KeyState> next,
        List<Name> committed,
        CommitInfo commitInfo) {

    /** Identifies one intent in the whole cluster. */
    public record Name(Bytes key, RowStamp stamp) {}

    /** An anchor without other intents is applied at once, so it never has this state. */
    public boolean isCommitted() {
        return !committed.isEmpty();
    }

    public Intent committedWith(List<Name> others, CommitInfo info) {
        return new Intent(stamp, transaction, attempt, patienceMillis, anchor, next, others, info);
    }

    /** Returns the size of the next value, of its history and of the listed keys. */
    public int variableBytes() {
        int keyBytes = committed.stream().mapToInt(other -> other.key.length()).sum();
        return keyBytes
                + next.map(state -> state.content().length()
                                + state.history().bytes().length())
                        .orElse(0);
    }
}
