package io.trivet.core.data;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * How far a database has lived: told with every promise, every acceptance and every heartbeat.
 *
 * @param incarnation counts the starts of the worker, durably
 * @param nonce drawn at each start, so that two copies of one database tell themselves apart
 * @param timeline PostgreSQL's own, which a failover changes
 * @param commitCount raised by every transaction that answers somebody
 */
public record DatabaseLineage(UUID identity, long incarnation, long nonce, long timeline, long commitCount) {
    /** The further of two lives of one identity: the newer start, and the highest beat of either. */
    public static DatabaseLineage merge(DatabaseLineage a, DatabaseLineage b) {
        DatabaseLineage newer = a.incarnation >= b.incarnation ? a : b;
        long commitCount = Math.max(a.commitCount, b.commitCount);
        return newer.commitCount == commitCount
                ? newer
                : new DatabaseLineage(a.identity, newer.incarnation, newer.nonce, newer.timeline, commitCount);
    }

    /** What is to be done with a worker that starts. */
    public sealed interface Verdict {
        record Serve() implements Verdict {}

        /** Too few of the workers in its map have said what they saw of it. */
        record Wait() implements Verdict {}

        /** It must not serve under this identity. */
        record Mismatch(String reason) implements Verdict {}
    }

    /**
     * @param own as its database has it, after this start was counted
     * @param seen what each worker that answered has seen of this identity
     * @param otherWorkers how many workers there are in its map besides itself
     */
    public static Verdict checkAtStart(DatabaseLineage own, List<Optional<DatabaseLineage>> seen, int otherWorkers) {
        for (Optional<DatabaseLineage> report : seen) {
            Optional<String> mismatch = report.flatMap(lineage -> findMismatch(own, lineage));
            if (mismatch.isPresent()) {
                return new Verdict.Mismatch(mismatch.get());
            }
        }
        return seen.size() >= requiredReports(otherWorkers) ? new Verdict.Serve() : new Verdict.Wait();
    }

    /** How many have to answer: with this worker itself, a majority. */
    public static int requiredReports(int otherWorkers) {
        return (otherWorkers + 1) / 2;
    }

    /**
     * Whether the database that a running worker connects to again is still the one it knows. A failover that lost
     * commits, or a restore under a running worker, shows here.
     *
     * @param known this process' own start, and the highest beat that it has told anybody
     */
    public static Optional<String> checkOnReconnect(DatabaseLineage known, DatabaseLineage found) {
        if (found.incarnation() > known.incarnation()) {
            return Optional.of("another process has been started over its database");
        }
        boolean older = found.incarnation() < known.incarnation() || found.commitCount() < known.commitCount();
        if (older || found.nonce() != known.nonce()) {
            return Optional.of("its database is older than what it has told others: it was restored from a backup");
        }
        boolean failedOver = found.timeline() != known.timeline();
        return failedOver ? Optional.of("its PostgreSQL has failed over, perhaps losing commits") : Optional.empty();
    }

    private static Optional<String> findMismatch(DatabaseLineage own, DatabaseLineage seen) {
        if (seen.commitCount() > own.commitCount()) {
            return Optional.of("its database is older than what it has told others: it was restored from a backup");
        }
        boolean copied = seen.incarnation() == own.incarnation() && seen.nonce() != own.nonce();
        if (copied || seen.incarnation() > own.incarnation()) {
            return Optional.of("another process has started with a copy of its database");
        }
        boolean failedOver = seen.timeline() != own.timeline();
        return failedOver ? Optional.of("its PostgreSQL has failed over, perhaps losing commits") : Optional.empty();
    }
}
