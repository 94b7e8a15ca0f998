package io.trivet.transport.rpc;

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
        private final boolean backpressure;

        public NotSent(String reason) {
            this(reason, false);
        }

        NotSent(String reason, boolean backpressure) {
            super(reason);
            this.backpressure = backpressure;
        }

        /** Whether the cause is a full queue or memory budget, and the receiver is not suspected to be down. */
        public boolean isBackpressure() {
            return backpressure;
        }
    }
}
