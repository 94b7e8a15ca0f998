package io.trivet.transport.cluster;

import io.trivet.transport.port.HazelcastVersionException;
import java.net.BindException;
import java.util.Optional;

/** An attempt to join the cluster has failed. Its resources have been released. */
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

    /** Hazelcast gave up without a reason. Its own log lines may have details. */
    static JoinFailedException unanswered(Throwable cause) {
        return new JoinFailedException(
                "a node refused the join or did not answer. Check the nodes in SEED_NODES.", cause, false);
    }

    /** Hazelcast and the event bus stay bound to their first address, so only a restart helps. */
    static JoinFailedException lost(AdvertisedAddress address) {
        return new JoinFailedException(
                "this machine no longer has the address " + address.text() + ". Restart the node.", null, false);
    }

    static JoinFailedException refused(HazelcastVersionException cause) {
        return new JoinFailedException(cause.getMessage(), cause, true);
    }

    /** @param portDescription the setting and port to name if the cause is a failure to bind */
    static JoinFailedException causedBy(Throwable cause, String portDescription) {
        return bindFailure(cause)
                .map(bind -> new JoinFailedException(portDescription + ": " + bind.getMessage(), cause, true))
                .orElseGet(() -> causedBy(cause));
    }

    /** Whether a retry is pointless because the node cannot bind its port, or has another version of Hazelcast. */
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
