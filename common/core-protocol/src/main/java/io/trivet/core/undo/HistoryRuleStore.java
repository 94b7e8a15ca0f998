package io.trivet.core.undo;

import io.trivet.core.Scheduler;
import io.trivet.core.backup.BackupRequest;
import io.trivet.core.backup.PartitionMetadataUpdate;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.Row;
import io.trivet.core.history.HistoryRule;
import io.trivet.core.history.HistoryRules;
import io.trivet.core.routing.GatewayRequest;
import io.trivet.core.routing.GatewayResult;
import io.trivet.core.routing.UnavailableException;
import io.trivet.core.sharing.SitePlan;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Keeps the history rules in an internal key, and makes all partitions follow them. */
public record HistoryRuleStore(Function<GatewayRequest, Future<GatewayResult>> gateway) {
    private static final Bytes KEY = SitePlan.reservedKey("history");

    /** The rules, and the condition that holds until somebody changes them. */
    public record Stored(HistoryRules rules, Precondition unchanged) {}

    /** Fails with an {@link UnavailableException}. */
    public Future<Stored> read() {
        return gateway.apply(GatewayRequest.of(KEY, new Operation.Action.Get())).map(result -> {
            if (!(result instanceof GatewayResult.Found found)) {
                throw new UnavailableException("The history rules cannot be read now. Nothing was changed.");
            }
            return found.row()
                    .map(Row::state)
                    .map(state -> new Stored(
                            HistoryRules.decode(((KeyState.Content.Value) state.content()).bytes()),
                            Precondition.ifMatch(state.etag())))
                    .orElse(new Stored(HistoryRules.NONE, Precondition.ifAbsent()));
        });
    }

    /**
     * Succeeds once no leader can write without these rules. After a failure, only some partitions may follow them. The
     * stored rules never promise more than the partitions do (H2), so you can simply repeat the change.
     */
    public Future<HistoryRules> replace(
            Stored before, List<HistoryRule> rules, PartitionMetadataUpdate partitions, LongSupplier millisLeft) {
        Scheduler clock = partitions.scheduler();
        // A recovery can lose the last versions of the key, although partitions have them.
        long version = Math.max(before.rules.version() + 1, clock.wallClockMillis());
        List<HistoryRule> announced = rules.stream()
                .map(rule -> rule.announcedAt(clock.wallClockMillis()))
                .toList();
        return store(new HistoryRules(version, announced), before.unchanged)
                .compose(pending -> partitions
                        .run(new BackupRequest.Step.InstallHistoryRules(pending.rules), millisLeft.getAsLong())
                        .map(pending))
                .compose(installed -> {
                    List<HistoryRule> enforced = rules.stream()
                            .map(rule -> rule.enforcedAt(clock.wallClockMillis()))
                            .toList();
                    return store(new HistoryRules(version, enforced), installed.unchanged);
                })
                .map(Stored::rules);
    }

    private Future<Stored> store(HistoryRules rules, Precondition unchanged) {
        Operation.Action put = new Operation.Action.Put(rules.encode(), "", Operation.Action.NO_TTL);
        return gateway.apply(GatewayRequest.of(KEY, put).withCondition(unchanged))
                .compose(result -> result instanceof GatewayResult.Done done
                                && !done.reply().isDecline()
                        ? Future.succeededFuture(new Stored(
                                rules, Precondition.ifMatch(done.reply().etag())))
                        : Future.failedFuture("The rules are unavailable, or somebody else is changing them."));
    }
}
