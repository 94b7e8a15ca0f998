package io.trivet.core.undo;

import io.trivet.core.Scheduler;
import io.trivet.core.backup.BackupRequest;
import io.trivet.core.backup.PartitionMetadataUpdate;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.Row;
import io.trivet.core.data.WriteReply;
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
    private static final String UNAVAILABLE = "The rules are unavailable.";

    /** The rules, and the condition that holds until somebody changes them. */
    public record Stored(HistoryRules rules, Precondition unchanged) {}

    /** Somebody else has changed the rules since they were read. Nothing was stored. */
    public static final class ConflictException extends RuntimeException {}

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
     * stored rules never promise more than the partitions do (rule install-history-rule-everywhere), so you can retry.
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
                .compose(pending -> enforce(pending, partitions, millisLeft));
    }

    private Future<HistoryRules> enforce(Stored pending, PartitionMetadataUpdate partitions, LongSupplier millisLeft) {
        HistoryRules rules = pending.rules;
        Scheduler clock = partitions.scheduler();
        return partitions
                .run(new BackupRequest.Step.InstallHistoryRules(rules), millisLeft.getAsLong())
                .compose(installed -> store(asEnforced(rules, clock), pending.unchanged))
                .map(Stored::rules)
                .recover(cause -> cause instanceof ConflictException
                        ? enforceNewerThan(rules.version(), partitions, millisLeft)
                                .map(done -> asEnforced(rules, clock))
                        : Future.failedFuture(cause));
    }

    /** Newer rules build on ours, so we finish them. If we started over, two changes could block each other. */
    private Future<Void> enforceNewerThan(long version, PartitionMetadataUpdate partitions, LongSupplier millisLeft) {
        return read().recover(cause -> Future.failedFuture(UNAVAILABLE)).compose(now -> {
            if (now.rules.version() > version) {
                return enforce(now, partitions, millisLeft).mapEmpty();
            }
            // The same version means that somebody has finished our change. A lower one means that a recovery lost it.
            return now.rules.version() == version ? Future.succeededFuture() : Future.failedFuture(UNAVAILABLE);
        });
    }

    private static HistoryRules asEnforced(HistoryRules rules, Scheduler clock) {
        List<HistoryRule> enforced = rules.all().stream()
                .map(rule -> rule.enforcedAt(clock.wallClockMillis()))
                .toList();
        return new HistoryRules(rules.version(), enforced);
    }

    private Future<Stored> store(HistoryRules rules, Precondition unchanged) {
        Operation.Action put = new Operation.Action.Put(rules.encode(), "", Operation.Action.NO_TTL);
        return gateway.apply(GatewayRequest.of(KEY, put).withCondition(unchanged))
                .compose(result -> {
                    if (result instanceof GatewayResult.Done done
                            && done.reply().kind() == WriteReply.Kind.PRECONDITION_FAILED) {
                        return Future.failedFuture(new ConflictException());
                    }
                    return result instanceof GatewayResult.Done done
                                    && !done.reply().isDecline()
                            ? Future.succeededFuture(new Stored(
                                    rules, Precondition.ifMatch(done.reply().etag())))
                            : Future.failedFuture(UNAVAILABLE);
                });
    }
}
