package io.trivet.http.transaction;

import io.trivet.core.routing.GatewayResult;
import io.trivet.core.transaction.TransactionOutcome;
import io.trivet.http.backend.TelemetrySource;
import java.util.Locale;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/** Counts the transactions of one node. This class is thread-safe. */
public final class TransactionMetrics {
    private final LongAdder[] outcomes =
            Stream.of(Outcome.values()).map(outcome -> new LongAdder()).toArray(LongAdder[]::new);
    private final LongAdder retries = new LongAdder();

    private enum Outcome {
        COMMITTED,
        DECLINED,
        REPLAYED,
        NOT_DONE,
        UNKNOWN
    }

    public void register(TelemetrySource telemetry) {
        for (Outcome outcome : Outcome.values()) {
            telemetry.counter(
                    "transactions",
                    "Transactions that this gateway has run",
                    outcomes[outcome.ordinal()]::sum,
                    "outcome",
                    outcome.name().toLowerCase(Locale.ROOT));
        }
        telemetry.counter(
                "transaction.retries",
                "Restarts of committed or declined transactions, usually after a conflict",
                retries::sum);
    }

    void record(TransactionOutcome result) {
        outcomes[outcomeOf(result).ordinal()].increment();
        if (result instanceof TransactionOutcome.Decided decided && decided.attempts() > 1) {
            retries.add(decided.attempts() - 1);
        }
    }

    private static Outcome outcomeOf(TransactionOutcome result) {
        return switch (result) {
            case TransactionOutcome.Decided decided when decided.replayed() -> Outcome.REPLAYED;
            case TransactionOutcome.Decided decided ->
                decided.decision().isCommitted() ? Outcome.COMMITTED : Outcome.DECLINED;
            case TransactionOutcome.Undecided(GatewayResult.Unknown _) -> Outcome.UNKNOWN;
            case TransactionOutcome.Undecided _, TransactionOutcome.TooLarge _, TransactionOutcome.IdReused _ ->
                Outcome.NOT_DONE;
        };
    }
}
