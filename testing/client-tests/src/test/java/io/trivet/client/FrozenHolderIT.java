package io.trivet.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.fixture.TestRun;
import io.trivet.junit5.TrivetCluster;
import io.trivet.junit5.WithTrivet;
import io.trivet.postgres.ProcessControl;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.Row;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Two processes compete for a lock, and each holder is frozen beyond its lease. The SQL comes from the how-to page. */
@WithTrivet(workers = 3, controllers = 1)
class FrozenHolderIT {
    private static final int ROUNDS = Integer.getInteger("trivet.lock.rounds", 3);

    @Test
    void theRowRejectsEveryFrozenHolder(TrivetCluster cluster) throws IOException {
        List<String> sql = Pattern.compile("(?s)```sql(.*?)```")
                .matcher(Files.readString(TestRun.ROOT.resolve("docs/how-to/use-locks.md")))
                .results()
                .map(block -> block.group(1))
                .toList();
        PgConnection database =
                PgConnection.connect(cluster.vertx(), cluster.postgresUri("w1")).await();
        database.query(sql.get(0)).execute().await();
        try (ContenderProcess first = new ContenderProcess(cluster, sql.get(1));
                ContenderProcess second = new ContenderProcess(cluster, sql.get(1))) {
            first.startStep();
            long number = Long.parseLong(first.result());
            for (int round = 0; round < ROUNDS; round++) {
                long next = round % 2 == 0 ? replaceHolder(first, second) : replaceHolder(second, first);
                assertTrue(next > number, next + " follows " + number);
                number = next;
                Row row = database.query("select body, fencing_number from reports")
                        .execute()
                        .await()
                        .iterator()
                        .next();
                assertEquals(List.of("fresh", number), List.of(row.getString(0), row.getLong(1)));
            }
        } finally {
            database.query("drop table reports")
                    .execute()
                    .eventually(database::close)
                    .await();
        }
    }

    /** Returns the fencing number of the new holder. */
    private static long replaceHolder(ContenderProcess holder, ContenderProcess waiter) throws IOException {
        waiter.startStep();
        holder.control.pause();
        long number = Long.parseLong(waiter.result());
        holder.startStep();
        holder.control.unpause();
        assertEquals("held=false rows=0", holder.result(), "The stale write must be attempted and rejected.");
        return number;
    }

    private static final class ContenderProcess implements AutoCloseable {
        private final Process process;
        private final ProcessControl control;

        ContenderProcess(TrivetCluster cluster, String update) throws IOException {
            String main = LockContender.class.getName();
            ProcessBuilder command = new ProcessBuilder(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-XX:TieredStopAtLevel=1",
                    "-Xmx64m",
                    main,
                    cluster.url("w1"),
                    cluster.postgresUri("w1"),
                    update);
            command.environment().put("CLASSPATH", System.getProperty("java.class.path"));
            process = command.redirectErrorStream(true).start();
            control = new ProcessControl(process.pid(), main);
        }

        void startStep() throws IOException {
            process.getOutputStream().write('\n');
            process.getOutputStream().flush();
        }

        String result() {
            return assertTimeoutPreemptively(
                    Duration.ofMinutes(2),
                    () -> process.inputReader()
                            .lines()
                            .filter(line -> line.startsWith(LockContender.RESULT))
                            .findFirst()
                            .orElseThrow()
                            .substring(LockContender.RESULT.length()));
        }

        @Override
        public void close() {
            process.destroyForcibly();
        }
    }
}
