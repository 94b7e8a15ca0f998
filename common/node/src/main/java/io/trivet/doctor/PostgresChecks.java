package io.trivet.doctor;

import static io.trivet.api.impl.Plurals.count;
import static io.trivet.doctor.CheckResult.Status.PROBLEM;
import static io.trivet.doctor.CheckResult.Status.WARNING;
import static io.trivet.doctor.CheckResult.list;

import io.trivet.doctor.CheckResult.Finding;
import io.trivet.transport.message.NodeFacts.OpenTransaction;
import io.trivet.transport.message.NodeFacts.Postgres;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Checks the PostgreSQL servers that the workers could examine. */
record PostgresChecks(Examination found) {
    static final String NO_SERVER = "No PostgreSQL server could be examined.";

    private static final long LONG_SECONDS = 60;

    /** PostgreSQL hides the duration of another user's transaction, but not the number of writes since its start. */
    private static final long LONG_WRITES = 100_000;

    private static final double MANY_CONNECTIONS = 0.9;
    private static final long DEFAULT_BUFFER_BYTES = 128 << 20;

    CheckResult versions() {
        List<String> versions = found.postgres().values().stream()
                .map(Postgres::version)
                .distinct()
                .toList();
        List<Finding> findings = new ArrayList<>();
        workersWith(server -> !server.tested())
                .ifPresent(workers -> findings.add(new Finding(
                        WARNING,
                        "PostgreSQL on " + workers + " is newer than the versions that Trivet is tested with.",
                        "It may plan or run Trivet's statements differently.",
                        "Look for a newer release of Trivet, or use an older PostgreSQL for new workers.")));
        return result("postgres-versions", "The workers use PostgreSQL " + list(versions) + ".", findings);
    }

    CheckResult settings() {
        List<Finding> findings = new ArrayList<>();
        List<String> unsafe = found.postgres().values().stream()
                .flatMap(server -> server.settings().unsafe().stream())
                .distinct()
                .toList();
        unsafe.forEach(setting -> findings.add(unsafeSetting(setting)));
        workersWith(server -> !server.settings().autovacuum())
                .ifPresent(workers -> findings.add(new Finding(
                        WARNING,
                        "Autovacuum is off on " + workers + ".",
                        "Dead rows stay, so the tables grow until the disk is full.",
                        "Turn on autovacuum and track_counts, and reload PostgreSQL.")));
        workersWith(server -> server.connections()
                        >= MANY_CONNECTIONS * server.settings().maxConnections())
                .ifPresent(workers -> findings.add(new Finding(
                        WARNING,
                        "PostgreSQL has few free connections left on " + workers + ".",
                        "A worker needs further connections when it restarts or reconnects.",
                        "Raise max_connections, or disconnect other programs.")));
        checkBuffers(findings);
        return result("postgres-settings", "Commits are durable, and autovacuum is on.", findings);
    }

    private Finding unsafeSetting(String setting) {
        String workers = workersWith(server -> server.settings().unsafe().contains(setting))
                .orElseThrow();
        String what = setting + " on " + workers + ".";
        if (isForDevelopment()) {
            return new Finding(
                    WARNING,
                    what,
                    "PostgreSQL can lose confirmed writes. You have accepted that with --dev or"
                            + " POSTGRES_ALLOW_DATA_LOSS.",
                    "For development, change nothing. To keep data, set DATA_DIR and leave out"
                            + " POSTGRES_ALLOW_DATA_LOSS.");
        }
        return new Finding(
                PROBLEM,
                what,
                "PostgreSQL can lose confirmed writes. A worker exits when it next connects to such a server,"
                        + " unless POSTGRES_ALLOW_DATA_LOSS is set.",
                "Restore the default of this setting, and reload PostgreSQL.");
    }

    /** A cluster with several workers is meant to keep its data, even if somebody has allowed data loss. */
    private boolean isForDevelopment() {
        return found.workers().size() == 1
                && found.inventories().values().stream()
                        .flatMap(inventory -> inventory.shared().stream())
                        .filter(setting -> setting.name().equals(InventorySource.ALLOW_DATA_LOSS))
                        .anyMatch(setting -> Boolean.parseBoolean(setting.shown()));
    }

    /** SQL cannot tell a server's memory, so any size other than the default counts as a choice. */
    private void checkBuffers(List<Finding> findings) {
        List<String> workers = found.postgres().keySet().stream()
                .filter(worker -> found.reading(worker, InventorySource.BUFFERS) == DEFAULT_BUFFER_BYTES)
                .filter(worker -> found.reading(worker, InventorySource.DATA_SIZE) > 4 * DEFAULT_BUFFER_BYTES)
                .toList();
        if (!workers.isEmpty()) {
            findings.add(new Finding(
                    WARNING,
                    "The data has outgrown PostgreSQL's default buffers on " + list(workers) + ".",
                    "Reads and writes need the disk more often.",
                    "Give each server at least 1 GB. With DATA_DIR, set MEMORY. Otherwise set shared_buffers to a"
                            + " quarter of the memory, checkpoint_timeout to 15min, and max_wal_size to 3GB."));
        }
    }

    CheckResult checksums() {
        List<Finding> findings = new ArrayList<>();
        workersWith(server -> server.checksumFailures() > 0)
                .ifPresent(workers -> findings.add(new Finding(
                        PROBLEM,
                        "PostgreSQL has found damaged pages on " + workers + ".",
                        "The disk has changed stored data, and may do so again.",
                        "Once all other workers are up, replace the disk and start the worker with an empty"
                                + " database.")));
        workersWith(server -> !server.settings().checksums())
                .ifPresent(workers -> findings.add(new Finding(
                        WARNING,
                        "Data checksums are off on " + workers + ".",
                        "Damage on the disk goes unnoticed, so clients may get wrong values.",
                        "Stop PostgreSQL, run \"pg_checksums --enable\" and start it again, one server at a time.")));
        return result("postgres-checksums", "Data checksums are on, and no page is known to be damaged.", findings);
    }

    CheckResult longTransactions() {
        List<Finding> findings = new ArrayList<>();
        found.postgres()
                .forEach((worker, server) -> server.oldestTransaction()
                        .filter(open -> open.seconds() >= LONG_SECONDS || open.laterWrites() >= LONG_WRITES)
                        .ifPresent(open -> findings.add(longTransaction(worker, open))));
        return result("long-transactions", "No long transaction keeps dead rows.", findings);
    }

    private static Finding longTransaction(String worker, OpenTransaction open) {
        return new Finding(
                WARNING,
                "On %s, %s has been open for %s%s."
                        .formatted(
                                worker,
                                open.holder(),
                                open.seconds() > 0 ? open.seconds() + " s and " : "",
                                count(open.laterWrites(), "commit")),
                "PostgreSQL keeps all dead rows meanwhile. The tables grow with every write, and some keys get slower.",
                "End a session with pg_terminate_backend, a prepared transaction with ROLLBACK PREPARED,"
                        + " and a slot with pg_drop_replication_slot.");
    }

    private Optional<String> workersWith(Predicate<Postgres> filter) {
        List<String> workers = found.postgres().entrySet().stream()
                .filter(server -> filter.test(server.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        return workers.isEmpty() ? Optional.empty() : Optional.of(list(workers));
    }

    private CheckResult result(String name, String ifHealthy, List<Finding> findings) {
        return found.postgres().isEmpty()
                ? CheckResult.skipped(name, NO_SERVER)
                : CheckResult.of(name, ifHealthy + describeGaps(found), findings);
    }

    static String describeGaps(Examination found) {
        return Examination.describeGaps(found.workers(), found.postgres().keySet());
    }
}
