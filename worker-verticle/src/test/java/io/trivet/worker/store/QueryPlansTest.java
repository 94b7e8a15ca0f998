package io.trivet.worker.store;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.worker.store.connection.PostgresConnections;
import io.vertx.pgclient.PgConnection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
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
    private static final Pattern SCAN_OF_ROWS =
            Pattern.compile("Scan (?:Backward )?(?:using \\w+ )?on rows\\b.*\\n\\s*(.*)");

    private static final Pattern IN_LIST_INDEX =
            Pattern.compile("Index Cond: \\(+partition % 1\\)+ = \\$1\\) AND \\(key");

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
                            how.contains("(partition = ") && how.contains("(fill ")
                                    || how.startsWith("TID Cond")
                                    || IN_LIST_INDEX.matcher(how).find(),
                            () -> sql + "\n" + plan));
        };
    }

    /** With these statistics, the planner expects so few rows that it would rather fetch and sort all of them. */
    @Test
    void aPageDoesNotReadTheRestOfItsPartitions(TestDatabase database) {
        database.start().withListIndex();
        database.sql("""
                insert into rows select n % 96, 0, 1, 1, 1, 1, null, n::text::bytea, '', repeat('x', 100)::bytea
                from generate_series(1, 80000) as n""");
        database.sql("analyze rows");
        PgConnection session = database.session(PostgresConnections.SESSION_SETTINGS);

        Map.of(
                        ListQuery.byPartition(false).sql(),
                        "rows_pkey",
                        RowSummaryQuery.ALL.sql(),
                        "rows_pkey",
                        RowSummaryQuery.DUE.sql(),
                        "rows_due")
                .forEach((sql, index) -> {
                    String plan = plan(session, database, sql);
                    assertTrue(plan.contains("Index Scan using " + index + " on rows"), plan);
                });
        String reverse = plan(session, database, ListQuery.byPartition(true).sql());
        assertTrue(reverse.contains("Index Scan Backward using rows_pkey on rows"), reverse);
        for (boolean backwards : List.of(false, true)) {
            String plan =
                    plan(session, database, ListQuery.byIndex(backwards, 1).sql());
            assertTrue(
                    plan.contains("using rows_by_key_1") && !plan.contains("Sort") && !plan.contains("Aggregate"),
                    plan);
        }
    }

    @Test
    void statementsPlannedOnEmptyTablesUseThePrimaryKey(TestDatabase database) {
        TestDatabase.WorkerRun worker = database.start();
        assertAllUseThePrimaryKey(database, sql -> !sql.contains(ListIndex.exists(1)));
        worker.withListIndex();
        assertAllUseThePrimaryKey(database, sql -> true);
    }

    /** The statistics of a drained worker describe a large table without rows. */
    @Test
    void statementsPlannedAfterADrainUseThePrimaryKey(TestDatabase database) {
        database.start().withListIndex();
        database.sql("""
                insert into rows select n / 200, 0, 1, n, 1, 1, null, n::text::bytea, '', repeat('x', 100)::bytea
                from generate_series(1, 20000) as n""");
        database.sql("delete from rows");
        database.sql("vacuum analyze rows");
        assertAllUseThePrimaryKey(database, sql -> true);
    }

    private void assertAllUseThePrimaryKey(TestDatabase database, Predicate<String> selected) {
        PgConnection session = database.session(PostgresConnections.SESSION_SETTINGS);
        assertAll(Stream.of(
                        LaneConnector.COMMIT_STATEMENTS,
                        StoreQueries.READ_STATEMENTS,
                        StoreQueries.listStatements(1),
                        StoreQueries.scanStatements(1),
                        inFunctions(database))
                .flatMap(List::stream)
                .filter(selected)
                .map(sql -> isByWholeKey(sql, plan(session, database, sql))));
    }
}
