package io.trivet.transport.rpc;

/**
 * The limits of one RPC endpoint.
 *
 * @param maxPending outgoing requests that wait for a response
 * @param maxPendingPerAddress the same, for one address
 * @param maxPendingBytes the bytes of pending requests to one address. Above this limit, no requests with rows are
 *     sent. Above twice the limit, no requests are sent at all. A responsive node gets four times as much.
 * @param maxAddresses the addresses that the endpoint tracks at a time
 * @param maxActiveRequests incoming requests in progress
 */
public record RpcLimits(
        int maxPending,
        int maxPendingPerAddress,
        long maxPendingBytes,
        int maxAddresses,
        int maxActiveRequests,
        Intervals intervals) {

    private static final int PENDING = 100_000;
    private static final int PENDING_PER_ADDRESS = 20_000;
    private static final long PENDING_BYTES = 4 << 20;
    private static final int ADDRESSES = 1_024;
    private static final int ACTIVE_REQUESTS = 50_000;
    private static final long LINGER_MILLIS = 1;
    private static final long TIMEOUT_CHECK_MILLIS = 50;

    public static final RpcLimits DEFAULT = new RpcLimits(
            PENDING,
            PENDING_PER_ADDRESS,
            PENDING_BYTES,
            ADDRESSES,
            ACTIVE_REQUESTS,
            new Intervals(LINGER_MILLIS, TIMEOUT_CHECK_MILLIS));

    /**
     * @param lingerMillis how long messages may wait for more while an earlier request is unanswered
     * @param timeoutCheckMillis the time between two checks for requests that have timed out
     */
    public record Intervals(long lingerMillis, long timeoutCheckMillis) {}
}
