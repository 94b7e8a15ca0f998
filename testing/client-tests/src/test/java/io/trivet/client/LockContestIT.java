package io.trivet.client;

import static io.trivet.fixture.Waits.awaitInCluster;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.trivet.fixture.TestRun;
import io.trivet.junit5.TrivetCluster;
import io.trivet.junit5.WithTrivet;
import io.trivet.postgres.ProcessControl;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.PreparedQuery;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Three processes compete for one lock, while holders are frozen and nodes are killed. Each holder
 * writes twice to a row in PostgreSQL, with the SQL of the how-to page. With {@code -Dlong}, this takes five minutes.
 */
@WithTrivet(workers = 3, controllers = 1)
class LockContestIT {
    static final int LEASE_SECONDS = 2;

    private final Map<String, Process> contenders = new ConcurrentHashMap<>();
    private final List<String> violations = new CopyOnWriteArrayList<>();
    private final Map<String, Integer> turns = new ConcurrentHashMap<>();
    private final AtomicInteger rejectedAfterFreeze = new AtomicInteger();
    private volatile String nextToFreeze = "";
    private PreparedQuery<RowSet<Row>> update;

    // Only the thread of the resource uses these fields.
    private final Map<String, Long> frozenWith = new HashMap<>();
    private String holder = "";
    private long highestNumber;
    private long heldAtLeastUntil;

    @Test
    void theRowNeverAcceptsAnOldFencingNumber(TrivetCluster cluster) throws IOException {
        List<String> sql = Pattern.compile("(?s)```sql(.*?)```")
                .matcher(Files.readString(TestRun.ROOT.resolve("docs/how-to/use-locks.md")))
                .results()
                .map(block -> block.group(1))
                .toList();
        PgConnection database =
                PgConnection.connect(cluster.vertx(), cluster.postgresUri("w1")).await();
        database.query(sql.get(0)).execute().await();
        update = database.preparedQuery(sql.get(1));
        HttpServer resource = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        resource.createContext("/", this::onWrite);
        resource.start();
        try {
            startContenders(cluster, "http://127.0.0.1:" + resource.getAddress().getPort() + "/");
            compete(cluster);
        } finally {
            contenders.values().forEach(Process::destroyForcibly);
            resource.stop(0);
            database.query("drop table reports")
                    .execute()
                    .eventually(database::close)
                    .await();
        }
    }

    private void startContenders(TrivetCluster cluster, String resource) throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        for (String name : List.of("ann", "bob", "eve")) {
            ProcessBuilder command =
                    new ProcessBuilder(java, "-Xmx64m", LockContender.class.getName(), resource + name);
            command.environment().put("CLASSPATH", System.getProperty("java.class.path"));
            command.environment().put("TRIVET_URL", String.join(",", cluster.urls()));
            contenders.put(
                    name,
                    command.redirectErrorStream(true)
                            .redirectOutput(Path.of("target", "contender-" + name + ".log")
                                    .toFile())
                            .start());
        }
    }

    private void compete(TrivetCluster cluster) {
        Instant end = Instant.now().plus(TestRun.LONG ? Duration.ofMinutes(5) : Duration.ZERO);
        int kills = 0;
        do {
            String node = kills % 2 == 0 ? cluster.leaderOf("locks/nightly") : kills % 4 == 1 ? "w1" : "c1";
            awaitInCluster(() -> turns.size() == contenders.size());
            cluster.kill(node);
            kills++;
            for (String name : contenders.keySet()) {
                int before = rejectedAfterFreeze.get();
                nextToFreeze = name;
                awaitInCluster(() -> rejectedAfterFreeze.get() > before || !violations.isEmpty());
            }
            assertEquals(List.of(), violations);
            cluster.restart(node);
        } while (Instant.now().isBefore(end));
        assertEquals(List.of(), violations);
        System.out.println("Turns: " + turns + "; kills: " + kills + "; stale writes rejected: " + rejectedAfterFreeze);
    }

    /** The path has the contender, its step, its fencing number, and the time at which it asked for the lock. */
    private void onWrite(HttpExchange exchange) throws IOException {
        String[] path = exchange.getRequestURI().getPath().split("/");
        String name = path[1];
        boolean isFirst = path[2].equals("first");
        long number = Long.parseLong(path[3]);
        boolean accepted = update.execute(Tuple.of(number, name)).await().rowCount() == 1;
        check(accepted == number >= highestNumber, "The row has decided wrongly about " + number);
        if (number > highestNumber) {
            check(System.currentTimeMillis() >= heldAtLeastUntil, name + " got the lock while " + holder + " held it");
            holder = name;
            highestNumber = number;
            heldAtLeastUntil = Long.parseLong(path[4]) + LEASE_SECONDS * 1_000L;
            turns.merge(name, 1, Integer::sum);
            frozenWith.keySet().forEach(frozen -> control(frozen).unpause());
        } else if (number == highestNumber) {
            check(name.equals(holder) && !isFirst, "The number " + number + " was granted twice");
            heldAtLeastUntil = 0;
        } else if (frozenWith.remove(name, number)) {
            rejectedAfterFreeze.incrementAndGet();
        } else {
            check(
                    System.currentTimeMillis() >= Long.parseLong(path[4]) + LEASE_SECONDS * 1_000L,
                    name + " got an old number");
        }
        if (accepted && isFirst && name.equals(nextToFreeze)) {
            nextToFreeze = "";
            frozenWith.put(name, number);
            control(name).pause();
        }
        exchange.sendResponseHeaders(204, -1);
        exchange.close();
    }

    private ProcessControl control(String name) {
        return new ProcessControl(contenders.get(name).pid(), "/" + name);
    }

    private void check(boolean holds, String violation) {
        if (!holds) {
            violations.add(violation);
        }
    }
}
