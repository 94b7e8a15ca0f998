package io.trivet.worker.store;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.worker.store.connection.PostgresConnections;
import io.vertx.pgclient.PgConnection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;

/**
 * Checks that every statement finds rows by primary key. Statements are prepared on empty tables, where all plans cost
 * the same. A bad plan would stay until the next automatic analyze, at least a minute later.
 */
@ExtendWith(SharedPostgresExtension.class)
class QueryPlansTest {
    private static final Pattern PARAMETER = Pattern.compile("\\$(\\d+)");
    private static final Pattern SCAN_OF_ROWS = Pattern.compile("Scan (?:using \\w+ )?on rows\\b.*\\n\\s*(.*)");

    private String plan(PgConnection session, TestDatabase database, String sql) {
        int parameters = PARAMETER
                .matcher(sql)
                .results()
                .mapToInt(found -> Integer.parseInt(found.group(1)))
                .max()
                .orElse(0);
        String nulls = String.join(", ", Collections.nCopies(parameters, "null"));
        database.sql(session, "prepare it as " + sql);
        String plan = database.sql(session, "explain execute it(" + nulls + ")").stream()
                .map(row -> row.getString(0))
                .collect(Collectors.joining("\n"));
        database.sql(session, "deallocate it");
        return plan;
    }

    private static List<String> inFunctions(TestDatabase database) {
        return List.of(database.sql("select prosrc from pg_proc where proname = 'passed_over'")
                .get(0)
                .getString(0));
    }

    private static Executable isByWholeKey(String sql, String plan) {
        return () -> {
            assertFalse(plan.contains("Join Filter"), () -> sql + "\n" + plan);
            SCAN_OF_ROWS
                    .matcher(plan)
                    .results()
                    .map(scan -> scan.group(1))
                    .forEach(how -> assertTrue(
                            how.contains("(partition = ") && how.contains("(fill ") || how.startsWith("TID Cond"),
                            () -> sql + "\n" + plan));
        };
    }

    /** With these statistics, the planner expects so few rows that it would rather fetch and sort all of them. */
    @Test
    void aPageDoesNotReadTheRestOfItsPartitions(TestDatabase database) {
        database.start();
        database.sql("""
                insert into rows select n % 96, 0, 1, 1, 1, 1, null, n::text::bytea, '', repeat('x', 100)::bytea
                from generate_series(1, 80000) as n""");
        database.sql("analyze rows");
        PgConnection session = database.session(PostgresConnections.SESSION_SETTINGS);

        Map.of(
                        ListQuery.FORWARD.sql(),
                        "rows_pkey",
                        RowSummaryQuery.ALL.sql(),
                        "rows_pkey",
                        RowSummaryQuery.DUE.sql(),
                        "rows_due")
                .forEach((sql, index) -> {
                    String plan = plan(session, database, sql);
                    assertTrue(plan.contains("Index Scan using " + index + " on rows"), plan);
                });
        String reverse = plan(session, database, ListQuery.REVERSE.sql());
        assertTrue(reverse.contains("Index Scan Backward using rows_pkey on rows"), reverse);
    }

    @Test
    void statementsPlannedOnEmptyTablesUseThePrimaryKey(TestDatabase database) {
        database.start();
        assertAllUseThePrimaryKey(database);
    }

    /** The statistics of a drained worker describe a large table without rows. */
    @Test
    void statementsPlannedAfterADrainUseThePrimaryKey(TestDatabase database) {
        database.start();
        database.sql("""
                insert into rows select n / 200, 0, 1, n, 1, 1, null, n::text::bytea, '', repeat('x', 100)::bytea
                from generate_series(1, 20000) as n""");
        database.sql("delete from rows");
        database.sql("vacuum analyze rows");
        assertAllUseThePrimaryKey(database);
    }

    private void assertAllUseThePrimaryKey(TestDatabase database) {
        PgConnection session = database.session(PostgresConnections.SESSION_SETTINGS);
        assertAll(Stream.of(
                        LaneConnector.COMMIT_STATEMENTS,
                        StoreQueries.READ_STATEMENTS,
                        StoreQueries.LIST_STATEMENTS,
                        StoreQueries.SCAN_STATEMENTS,
                        inFunctions(database))
                .flatMap(List::stream)
                .map(sql -> isByWholeKey(sql, plan(session, database, sql))));
    }
}
