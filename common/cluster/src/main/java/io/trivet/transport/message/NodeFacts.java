package io.trivet.transport.message;

import java.util.List;
import java.util.Optional;

/**
 * The measurements that one node contributes to a diagnosis of the cluster.
 *
 * @param links one for each other node that has answered
 * @param postgres empty for a controller, and for a worker that cannot examine its server
 * @param postgresError the reason why a worker cannot examine its server, or an empty string
 */
public record NodeFacts(List<Link> links, Optional<Postgres> postgres, String postgresError) {
    /**
     * The fastest of several round trips to another node.
     *
     * @param relayed whether the messages went through a third node
     * @param clockAheadMillis how far the other node's clock is ahead; the error is at most half of the round trip
     */
    public record Link(String to, long roundTripMicros, boolean relayed, long clockAheadMillis) {}

    /**
     * The state of a worker's PostgreSQL server.
     *
     * @param serverId equal for two workers only if they use the same running server
     * @param tested whether Trivet is tested with this version
     * @param checksumFailures the damaged pages that PostgreSQL has found in the worker's database
     */
    public record Postgres(
            String serverId,
            String version,
            boolean tested,
            Settings settings,
            int connections,
            long checksumFailures,
            Optional<OpenTransaction> oldestTransaction) {}

    /**
     * @param unsafe describes each setting with which PostgreSQL can lose committed data
     * @param maxConnections the limit for users other than superusers
     */
    public record Settings(List<String> unsafe, boolean checksums, boolean autovacuum, int maxConnections) {}

    /**
     * A session, prepared transaction or replication slot that keeps PostgreSQL from removing dead rows.
     *
     * @param seconds its duration, or 0 if PostgreSQL does not show that to the worker
     * @param laterWrites the number of writing transactions that the server has started since
     */
    public record OpenTransaction(String holder, long seconds, long laterWrites) {}
}
