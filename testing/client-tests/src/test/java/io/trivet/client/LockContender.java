package io.trivet.client;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.Tuple;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/** A process of {@link FrozenHolderIT}. It runs one step for each line of input, and prints the result. */
final class LockContender {
    static final String RESULT = "result: ";

    private LockContender() {}

    /** Takes a node's URL, the URI of PostgreSQL and the guarded update. */
    public static void main(String[] args) {
        try (BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            Vertx vertx = Vertx.vertx();
            TrivetLock lock = TrivetClient.create(vertx, args[0]).lock("nightly", LockFixture.SHORT);
            var update = PgConnection.connect(vertx, args[1]).await().preparedQuery(args[2]);
            while (commands.readLine() != null) {
                Lease lease = LockFixture.granted(lock.request());
                Future<String> loss = LockFixture.lossOf(lease);
                update.execute(Tuple.of(lease.fencingNumber(), "fresh")).await();
                System.out.println(RESULT + lease.fencingNumber());

                // The test freezes the process here. It then writes like a holder that has just checked its lease.
                if (commands.readLine() != null) {
                    boolean held = lease.isHeld();
                    int rows = update.execute(Tuple.of(lease.fencingNumber(), "stale"))
                            .await()
                            .rowCount();
                    loss.timeout(1, TimeUnit.MINUTES).await();
                    System.out.println(RESULT + "held=" + held + " rows=" + rows);
                }
            }
        } catch (Exception failure) {
            System.out.println(RESULT + failure);
        }
        System.exit(0);
    }
}
