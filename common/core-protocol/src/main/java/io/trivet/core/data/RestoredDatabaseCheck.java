package io.trivet.core.data;

import java.util.List;
import java.util.Optional;

/** Decides by its {@link DatabaseLineage} if a database was restored or copied (rule detect-restored-databases). */
public final class RestoredDatabaseCheck {
    /** Starts each reason that blames a second process, so that a reader of the reason can tell it from a restore. */
    public static final String SECOND_PROCESS = "another process";

    private static final String RESTORED =
            "its database lacks acknowledged commits, so it was restored from a backup or has failed over";

    private RestoredDatabaseCheck() {}

    /** Whether a starting worker may serve. */
    public sealed interface Verdict {
        record Serve() implements Verdict {}

        /** Too few workers have reported yet. */
        record Wait() implements Verdict {}

        /** The database may have lost commits, so the worker must not serve under this identity. */
        record Mismatch(String reason) implements Verdict {}
    }

    /**
     * Compares a starting worker's database with the reports of other workers.
     *
     * @param own the lineage in the database, including this start
     * @param seen one report per worker that responded, empty if that worker has never seen this database
     * @param otherWorkers how many other workers in the cluster map could report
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

    /** Returns how many other workers form a majority together with this worker. */
    public static int requiredReports(int otherWorkers) {
        return (otherWorkers + 1) / 2;
    }

    /**
     * Detects a database that was restored or taken over while its worker was running.
     *
     * @param known the lineage of this process, with the highest commit count that it has published
     * @return the reason why the database must not be used, if there is one
     */
    public static Optional<String> checkOnReconnect(DatabaseLineage known, DatabaseLineage found) {
        if (found.incarnation() > known.incarnation()) {
            return Optional.of(SECOND_PROCESS + " has started on its database");
        }
        boolean older = found.incarnation() < known.incarnation() || found.commitCount() < known.commitCount();
        return older || found.nonce() != known.nonce() ? Optional.of(RESTORED) : Optional.empty();
    }

    private static Optional<String> findMismatch(DatabaseLineage own, DatabaseLineage seen) {
        if (seen.commitCount() > own.commitCount()) {
            return Optional.of(RESTORED);
        }
        boolean copied = seen.incarnation() == own.incarnation() && seen.nonce() != own.nonce();
        if (copied || seen.incarnation() > own.incarnation()) {
            return Optional.of(SECOND_PROCESS + " has started with a copy of its database");
        }
        return Optional.empty();
    }
}
