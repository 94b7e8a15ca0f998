package io.trivet.transport.rpc;

/**
 * The bounds of a desk.
 *
 * @param maxPending questions that wait for an answer, at the whole desk
 * @param maxPendingPerAddress the same, for one address
 * @param maxPendingBytes bytes of questions that were sent to one address and wait for an answer: over it nothing with rows
 *     is sent there, over twice as many nothing at all; a peer that answers has room for four times as much
 * @param maxAddresses that a desk keeps in mind at a time
 * @param maxActiveRequests questions of others that are being answered
 */
public record RpcLimits(
        int maxPending,
        int maxPendingPerAddress,
        long maxPendingBytes,
        int maxAddresses,
        int maxActiveRequests,
        Intervals intervals) {

    public static final RpcLimits DEFAULT =
            new RpcLimits(100_000, 20_000, 4 << 20, 1_024, 50_000, new Intervals(1, 50));

    /**
     * Milliseconds.
     *
     * @param lingerMillis for so long more is gathered for an address that owes an answer
     * @param timeoutCheckMillis between two looks for questions whose limit has passed
     */
    public record Intervals(long lingerMillis, long timeoutCheckMillis) {}
}
