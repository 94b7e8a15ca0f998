package io.trivet.transport.rpc;

/** The other desk took a question and says that it has no answer, and why. What became of it there is not known. */
public final class RpcException extends RuntimeException {
    public RpcException(String reason) {
        super(reason, null, false, false);
    }

    /** A question was sent and nothing came back: it may have been taken, or may yet be. */
    public static final class NoResponse extends RuntimeException {
        public NoResponse(String reason) {
            super(reason, null, false, false);
        }
    }

    /** A question never left this process, for certain: nobody can take it. Anything less certain is another exception. */
    public static final class NotSent extends RuntimeException {
        private final boolean backpressure;

        public NotSent(String reason) {
            this(reason, false);
        }

        NotSent(String reason, boolean backpressure) {
            super(reason, null, false, false);
            this.backpressure = backpressure;
        }

        /** Whether the other answers, but has not answered enough of what it was asked before. */
        public boolean isBackpressure() {
            return backpressure;
        }
    }
}
