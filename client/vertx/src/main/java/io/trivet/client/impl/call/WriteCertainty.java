package io.trivet.client.impl.call;

import io.trivet.api.OutcomeUnknownException;
import io.trivet.api.TrivetException;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Holds the idempotency key of an operation, and knows whether any attempt may have been applied. Once an attempt is in
 * doubt, the key must stay the same, and only the leader's answer makes the outcome known.
 */
public final class WriteCertainty {
    /** A node's verdict and advice hold only for one attempt. {@link FailedAttempts} puts them in parentheses. */
    private static final Pattern VERDICT = Pattern.compile(" Nothing was changed([^()]*(?=\\)|$)|\\.)");

    private final boolean write;
    private final boolean keyed;
    private UUID key;
    private long leadMillis;
    private boolean inDoubt;

    private WriteCertainty(boolean write, boolean keyed, UUID key) {
        this.write = write;
        this.keyed = keyed;
        this.key = key;
        this.inDoubt = key != null;
    }

    public static WriteCertainty ofRead() {
        return new WriteCertainty(false, false, null);
    }

    /** For a request that is safe to repeat without the header {@code Idempotency-Key}. */
    public static WriteCertainty ofRepeatable() {
        return new WriteCertainty(true, false, null);
    }

    /** A key from the caller may have been sent before, so such a write starts in doubt. */
    public static WriteCertainty ofWrite(UUID callersKey) {
        return new WriteCertainty(true, true, callersKey);
    }

    /** Returns the idempotency key, or null if the operation needs none. */
    public String key(IdempotencyKeys keys) {
        if (keyed && key == null) {
            key = keys.next(leadMillis);
        }
        return keyed ? key.toString() : null;
    }

    public void addDoubt() {
        inDoubt = write;
    }

    boolean isWrite() {
        return write;
    }

    public boolean isInDoubt() {
        return inDoubt;
    }

    /**
     * Discards the key if that is safe, and returns whether it did. No attempt may be in progress.
     *
     * @param nextLeadMillis how far the next key must be ahead of the cluster's time
     */
    public boolean renewKey(long nextLeadMillis) {
        if (!inDoubt) {
            key = null;
            leadMillis = nextLeadMillis;
        }
        return !inDoubt;
    }

    public TrivetException toFailure(Problem problem) {
        // Without a key, the leader's answer says nothing about the other attempts.
        if (!inDoubt || keyed && problem.isLeaderDecision()) {
            return problem.toNotDone();
        }
        String advice = keyed
                ? "the write may have been applied, or may still be. Read the data to check."
                : "the command may have taken effect. You can safely repeat it.";
        String reason = VERDICT.matcher(problem.detail()).replaceAll("");
        return new OutcomeUnknownException(
                problem.type(),
                "Outcome unknown: " + advice + " The retries ended with: " + reason,
                problem.fields().getMap(),
                key);
    }
}
