package io.trivet.core.data;

import java.util.UUID;

/**
 * Identifies a worker's database and its progress, in order to detect restored or copied databases.
 *
 * <p>Such a database has lost promises and rows that other nodes rely on (rule detect-restored-databases). Workers
 * therefore send their lineage with responses and heartbeats, and remember each other's. A starting worker checks its
 * database against those records.
 *
 * @param incarnation how often a worker has started on this database
 * @param nonce a random number drawn at each start, which distinguishes two copies of one database
 * @param commitCount grows with every transaction that a response depends on
 */
public record DatabaseLineage(UUID identity, long incarnation, long nonce, long commitCount) {
    /** Combines two observations of one database into the later start and the higher commit count. */
    public static DatabaseLineage merge(DatabaseLineage a, DatabaseLineage b) {
        DatabaseLineage newer = a.incarnation >= b.incarnation ? a : b;
        long commitCount = Math.max(a.commitCount, b.commitCount);
        return newer.commitCount == commitCount
                ? newer
                : new DatabaseLineage(a.identity, newer.incarnation, newer.nonce, commitCount);
    }
}
