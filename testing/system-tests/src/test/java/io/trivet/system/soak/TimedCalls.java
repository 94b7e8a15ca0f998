package io.trivet.system.soak;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.ListOptions;
import io.trivet.client.TrivetClient;
import io.trivet.system.check.BankLedger;
import io.trivet.system.support.RepeatedCalls;
import java.time.Duration;
import java.util.HashMap;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Repeats one kind of call, and measures how long it waits during the faults and how often it fails. */
final class TimedCalls {
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(60);

    private final String name;
    private final LongSummaryStatistics millis = new LongSummaryStatistics();
    private final RepeatedCalls calls;

    private TimedCalls(String name, Runnable call) {
        this.name = name;
        this.calls = new RepeatedCalls("timed-" + name, PAUSE, () -> {
            long start = System.nanoTime();
            try {
                call.run();
            } finally {
                millis.accept(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
            }
        });
    }

    static TimedCalls ofTransactions(TrivetClient client) {
        return new TimedCalls(
                "transactions",
                () -> client.transaction()
                        .put(SiteRound.PREFIX + "timed/a", "1")
                        .put(SiteRound.PREFIX + "timed/b", "2")
                        .commit()
                        .await());
    }

    /** Transfers claim the accounts all the time, and none of them may be missing. */
    static TimedCalls ofLists(TrivetClient client) {
        return new TimedCalls(
                "lists",
                () -> assertEquals(
                        BankLedger.ACCOUNTS.size(),
                        client.count(BankLedger.ACCOUNT_PREFIX).await(),
                        "A list has missed an account."));
    }

    static TimedCalls ofSnapshots(TrivetClient client) {
        ListOptions options = new ListOptions().setSnapshot(true).setValues(true);
        return new TimedCalls("snapshots", () -> {
            Map<String, Long> balances = new HashMap<>();
            client.list(BankLedger.ACCOUNT_PREFIX, options)
                    .await()
                    .entries()
                    .forEach(entry -> balances.put(entry.key(), Long.valueOf(entry.text())));
            BankLedger.checkSum("A snapshot of the Java client", balances);
        });
    }

    /** Returns a summary. */
    String stopAndVerify() {
        long succeeded = calls.stop(STOP_TIMEOUT);
        assertTrue(succeeded > 0, "All " + name + " have failed.");
        return "%,d %s, %d failed, longest wait %,d ms"
                .formatted(millis.getCount(), name, millis.getCount() - succeeded, millis.getMax());
    }
}
