package io.trivet.transport.cluster;

import java.net.BindException;
import java.util.Optional;

/** An attempt to be in the cluster has failed, and nothing is left of it. */
public final class JoinFailedException extends Exception {
    private static final long serialVersionUID = 1;

    private final boolean permanent;

    private JoinFailedException(String reason, Throwable cause, boolean permanent) {
        super("Cannot join the cluster: " + reason, cause);
        this.permanent = permanent;
    }

    static JoinFailedException causedBy(Throwable cause) {
        return new JoinFailedException(
                Optional.ofNullable(cause.getMessage()).orElseGet(cause::toString), cause, false);
    }

    /** Hazelcast says more before it, or nothing. */
    static JoinFailedException unanswered(Throwable cause) {
        return new JoinFailedException("it was refused, or somebody in SEED_NODES is away or frozen", cause, false);
    }

    /** @param portDescription what would have listened, for the sentence */
    static JoinFailedException causedBy(Throwable cause, String portDescription) {
        return bindFailure(cause)
                .map(bind -> new JoinFailedException(portDescription + ": " + bind.getMessage(), cause, true))
                .orElseGet(() -> causedBy(cause));
    }

    /** Whether another attempt would only fail in the same way: somebody else listens where we should. */
    public boolean isPermanent() {
        return permanent;
    }

    private static Optional<Throwable> bindFailure(Throwable failure) {
        Optional<Throwable> cause = Optional.of(failure);
        while (cause.isPresent() && !(cause.get() instanceof BindException)) {
            cause = Optional.ofNullable(cause.get().getCause());
        }
        return cause;
    }
}
