package io.trivet.transport.rpc;

import io.trivet.core.limit.LimitName;
import java.util.Optional;

/** The failure of a request. Only {@link NotSent} guarantees that the request had no effect. */
public abstract sealed class RpcException extends RuntimeException {
    private RpcException(String reason) {
        // These failures are routine, so they skip the cost of a stack trace.
        super(reason, null, false, false);
    }

    /** The receiver reported that it failed to handle the request. The effect of the request is unknown. */
    public static final class RemoteFailure extends RpcException {
        RemoteFailure(String reason) {
            super(reason);
        }
    }

    /** The request was sent but not answered. The receiver may have handled it, or may still do so. */
    public static final class NoResponse extends RpcException {
        public NoResponse(String reason) {
            super(reason);
        }
    }

    /** The request has certainly not left this node, so it is safe to retry. */
    public static final class NotSent extends RpcException {
        private final transient Optional<LimitName> limit;

        public NotSent(String reason) {
            this(reason, Optional.empty());
        }

        NotSent(String reason, Optional<LimitName> limit) {
            super(reason);
            this.limit = limit;
        }

        /** Returns the limit that has refused the request, unless the receiver is suspected to be down. */
        public Optional<LimitName> limit() {
            return limit;
        }
    }
}
