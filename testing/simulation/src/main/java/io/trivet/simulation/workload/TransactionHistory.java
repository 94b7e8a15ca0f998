package io.trivet.simulation.workload;

import static io.trivet.simulation.history.KnownCall.ALL_HELD;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Condition;
import io.trivet.core.data.Decision;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.WriteReply;
import io.trivet.core.transaction.TransactionOutcome.Decided;
import io.trivet.core.transaction.TransactionRequest;
import io.trivet.simulation.history.BackupCut;
import io.trivet.simulation.history.CallResult;
import io.trivet.simulation.history.KnownCall;
import io.trivet.simulation.history.KnownCall.Write;
import io.trivet.simulation.history.RecordedCall;
import io.trivet.simulation.history.StrictSerializability;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Records the transactions and backups of a run, and checks them together with its single operations. {@link
 * AppliedWrites} settles the unknown outcomes, so that the checks know exactly which calls have taken effect.
 */
public final class TransactionHistory {
    /** Single operations have lower numbers. */
    private static final int FIRST_NUMBER = 1_000_000;

    private final AppliedWrites applied = new AppliedWrites();
    private final List<Sent> transactions = new ArrayList<>();
    private final List<BackupCut> backups = new ArrayList<>();
    private final List<KnownCall> snapshots = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();

    /** One transaction across all its submissions. */
    static final class Sent {
        final TransactionRequest request;
        private final long invoked;
        private long returned = RecordedCall.NEVER;
        private Optional<Decided> result = Optional.empty();
        private boolean refused;

        private Sent(TransactionRequest request, long invoked) {
            this.request = request;
            this.invoked = invoked;
        }

        void onDecided(Decided decided, long now) {
            result = Optional.of(decided);
            returned = now;
        }

        /** The client was told that the transaction has not happened and never will. */
        void onRefused() {
            refused = true;
        }
    }

    int nextNumber() {
        return FIRST_NUMBER + transactions.size();
    }

    /** @param request has the {@link #nextNumber} as its fingerprint */
    Sent begin(TransactionRequest request, long now) {
        Sent sent = new Sent(request, now);
        transactions.add(sent);
        return sent;
    }

    void addSnapshot(long invoked, long returned, Map<Bytes, CallResult> reads) {
        snapshots.add(new KnownCall(
                2 * FIRST_NUMBER + snapshots.size(), invoked, returned, List.of(), ALL_HELD, reads, Map.of()));
    }

    public void addBackup(BackupCut backup) {
        backups.add(backup);
    }

    AppliedWrites applied() {
        return applied;
    }

    /** Call this only when no intent is left. */
    Optional<String> check(List<RecordedCall> singles) {
        List<KnownCall> calls = new ArrayList<>(snapshots);
        IntStream.range(0, singles.size())
                .forEach(number -> settle(number, singles.get(number)).ifPresent(calls::add));
        transactions.forEach(sent -> settle(sent).ifPresent(calls::add));
        return violations.stream()
                .findFirst()
                .or(() -> StrictSerializability.check(calls))
                .or(() -> backups.stream()
                        .flatMap(backup -> backup.check(calls).stream())
                        .findFirst());
    }

    private Optional<KnownCall> settle(int number, RecordedCall call) {
        List<Condition.Matches> conditions = List.of(new Condition.Matches(call.key(), call.condition()));
        if (call.isRead()) {
            return Optional.of(call.result())
                    .filter(CallResult.Read.class::isInstance)
                    .map(read -> new KnownCall(
                            number,
                            call.invoked(),
                            call.returned(),
                            List.of(),
                            ALL_HELD,
                            Map.of(call.key(), read),
                            Map.of()));
        }
        Optional<WriteReply> effect =
                Optional.ofNullable(applied.of(number).get(call.key())).filter(reply -> !reply.isDecline());
        Optional<WriteReply> told =
                call.result() instanceof CallResult.Wrote wrote ? Optional.of(wrote.reply()) : Optional.empty();
        if (!call.isUnknown() && !effect.equals(told.filter(reply -> !reply.isDecline()))) {
            violations.add("call " + number + " " + call + " had the effect " + effect);
        }
        return told.or(() -> effect).map(reply -> {
            boolean held = !reply.isDecline() || reply.kind() == WriteReply.Kind.ABSENT;
            Map<Bytes, Write> writes = held ? Map.of(call.key(), new Write(call.action(), reply)) : Map.of();
            return new KnownCall(
                    number, call.invoked(), call.returned(), conditions, held ? ALL_HELD : 0, Map.of(), writes);
        });
    }

    private Optional<KnownCall> settle(Sent sent) {
        TransactionRequest request = sent.request;
        Map<Bytes, WriteReply> effects = applied.of(request.fingerprint());
        long writeCount =
                request.operations().stream().filter(item -> !item.isRead()).count();
        boolean committed =
                sent.result.map(told -> told.decision().isCommitted()).orElse(!sent.refused && !effects.isEmpty());
        if (effects.size() != (committed ? writeCount : 0)
                || !effects.entrySet()
                        .containsAll(sent.result
                                .map(Decided::writes)
                                .orElse(Map.of())
                                .entrySet())) {
            violations.add("transaction " + request.fingerprint() + " with " + writeCount + " writes had the effects "
                    + effects + ", but its client got " + (sent.refused ? "a refusal" : sent.result));
            return Optional.empty();
        }
        return sent.result
                .map(Decided::decision)
                .or(() -> Optional.of(Decision.COMMITTED).filter(any -> committed))
                .map(decision -> toCall(sent, decision, effects));
    }

    private static KnownCall toCall(Sent sent, Decision decision, Map<Bytes, WriteReply> effects) {
        Map<Bytes, CallResult> reads = new TreeMap<>();
        Map<Bytes, Write> writes = new TreeMap<>();
        for (TransactionRequest.Item item : sent.request.operations()) {
            if (item.isRead()) {
                sent.result
                        // A replay returns no reads.
                        .filter(told -> !told.replayed())
                        .ifPresent(told -> reads.put(
                                item.key(),
                                CallResult.found(
                                        Optional.ofNullable(told.reads().get(item.key())))));
            } else if (decision.isCommitted()) {
                writes.put(item.key(), new Write(item.action(), effects.get(item.key())));
            }
        }
        if (decision.kind() == Decision.Kind.LIMIT_EXCEEDED) {
            TransactionRequest.Item item = sent.request.operations().get(decision.index());
            writes.put(
                    item.key(),
                    new Write(item.action(), new WriteReply(WriteReply.Kind.LIMIT_EXCEEDED, RowStamp.NONE, 0, 0, 0)));
        }
        return new KnownCall(
                sent.request.fingerprint(),
                sent.invoked,
                sent.returned,
                sent.request.conditions().stream()
                        .map(Condition.Matches.class::cast)
                        .toList(),
                decision.kind() == Decision.Kind.CONDITION_FAILED ? decision.index() : ALL_HELD,
                reads,
                writes);
    }
}
