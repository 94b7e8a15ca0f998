package io.trivet.simulation.history;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.WriteReply.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;

/** Generates valid histories of one key by running random calls against a perfect store. */
final class RandomHistory {
    private static final Bytes KEY = Bytes.utf8("k");

    private final Random random;
    private final Mixture mixture;
    /** The ETags that clients have seen and can use in preconditions. */
    private final List<RowStamp> etags = new ArrayList<>(List.of(new RowStamp(Ballot.of(0, 1, 1), 1)));

    private Bytes value = Bytes.EMPTY;
    private RowStamp etag = RowStamp.NONE;
    private long version;
    private long expiresAt = Long.MAX_VALUE;
    private int written;
    private int step;

    /** Chances are in percent. If {@code values} is 0, the number of distinct values is unlimited. */
    record Mixture(int clients, int duration, int unknown, int failed, int reads, int deletes, int ttls, int values) {
        static final Mixture DEFAULT = new Mixture(8, 20, 3, 2, 40, 8, 0, 0);
    }

    private record Planned(long invoked, long effect, long returned, Operation.Action action) {}

    RandomHistory(long seed, Mixture mixture) {
        random = new Random(seed);
        this.mixture = mixture;
    }

    List<RecordedCall> calls(int count) {
        List<Planned> plan = new ArrayList<>();
        long[] free = new long[mixture.clients()];
        for (int i = 0; i < count; i++) {
            int client = random.nextInt(free.length);
            long invoked = free[client] + random.nextInt(5);
            long effect = invoked + random.nextInt(mixture.duration());
            long returned = effect + random.nextInt(mixture.duration());
            free[client] = returned + 1;
            plan.add(new Planned(invoked, effect, returned, action()));
        }
        plan.sort(Comparator.comparingLong(Planned::effect));
        List<RecordedCall> calls = new ArrayList<>();
        List<Planned> late = new ArrayList<>();
        for (Planned planned : plan) {
            run(planned, late, calls);
        }
        calls.sort(Comparator.comparingLong(RecordedCall::invoked));
        return calls;
    }

    private void run(Planned planned, List<Planned> late, List<RecordedCall> calls) {
        if (!late.isEmpty() && chance(10)) {
            Planned delayed = late.remove(random.nextInt(late.size()));
            perform(
                    new Planned(delayed.invoked(), planned.effect(), planned.returned(), delayed.action()),
                    condition());
        }
        Precondition condition = condition();
        CallResult result;
        long returned = planned.returned();
        if (chance(mixture.unknown())) {
            result = CallResult.UNKNOWN;
            returned = RecordedCall.NEVER;
            if (chance(50)) {
                perform(planned, condition);
            } else if (chance(50) && condition.equals(Precondition.NONE)) {
                late.add(planned);
            }
        } else {
            result = chance(mixture.failed()) ? CallResult.FAILED : perform(planned, condition);
        }
        RowStamp shown = EtagIndex.etagOf(result);
        if (!shown.equals(RowStamp.NONE)) {
            etags.add(shown);
        }
        OperationId id = OperationId.of(planned.invoked(), random.nextLong(), random.nextLong());
        boolean read = planned.action() instanceof Operation.Action.Get;
        calls.add(new RecordedCall(
                KEY, id, planned.action(), read ? Precondition.NONE : condition, planned.invoked(), returned, result));
    }

    private boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    private Operation.Action action() {
        if (chance(mixture.reads())) {
            return new Operation.Action.Get();
        }
        if (chance(mixture.deletes())) {
            return new Operation.Action.Delete();
        }
        if (chance(15)) {
            return new Operation.Action.Increment(1 + random.nextInt(2));
        }
        if (chance(10)) {
            return new Operation.Action.Touch(randomTtl());
        }
        String text = mixture.values() > 0 ? "" + random.nextInt(mixture.values()) : "x" + ++written;
        return new Operation.Action.Put(
                Bytes.utf8(chance(70) ? text : chance(50) ? "v" + text : "" + text.length()), "", randomTtl());
    }

    private long randomTtl() {
        return chance(mixture.ttls()) ? 1 + random.nextInt(60) : Operation.Action.NO_TTL;
    }

    private Precondition condition() {
        int draw = random.nextInt(20);
        if (draw < 2) {
            int last = etags.size() - 1;
            return Precondition.ifMatch(etags.get(chance(80) ? last : random.nextInt(etags.size())));
        }
        if (draw == 2) {
            Precondition.Match tags = new Precondition.Match.Tags(List.of(etags.get(0), etags.get(etags.size() - 1)));
            return new Precondition(chance(50) ? tags : Precondition.Match.NOT_GIVEN, tags, Precondition.ANY_VERSION);
        }
        if (draw == 3) {
            return Precondition.ifNextVersion(version + random.nextInt(2));
        }
        return draw == 4 ? Precondition.ifAbsent() : draw == 5 ? Precondition.ifPresent() : Precondition.NONE;
    }

    private CallResult perform(Planned planned, Precondition condition) {
        if (expiresAt <= planned.effect()) {
            clear();
        }
        Operation.Action action = planned.action();
        if (action instanceof Operation.Action.Get) {
            return version == 0 ? CallResult.ABSENT : CallResult.seen(value, etag, version);
        }
        Kind refusal = BruteForceChecker.refusal(condition, version, etag);
        if (refusal.isDecline()) {
            return CallResult.wrote(refusal, etag, version, 0);
        }
        Kind kind = BruteForceChecker.kind(action, version, value);
        if (kind == Kind.DELETED) {
            clear();
        } else if (!kind.isDecline()) {
            write(planned, action);
        }
        boolean counted = action instanceof Operation.Action.Increment && !kind.isDecline();
        return CallResult.wrote(kind, etag, version, counted ? Long.parseLong(value.text()) : 0);
    }

    private void write(Planned planned, Operation.Action action) {
        if (action instanceof Operation.Action.Put put) {
            value = put.value();
            expire(planned, put.ttlMillis());
        } else if (action instanceof Operation.Action.Increment increment) {
            value = Bytes.utf8("" + ((version == 0 ? 0 : Long.parseLong(value.text())) + increment.delta()));
        } else if (action instanceof Operation.Action.Touch touch) {
            expire(planned, touch.ttlMillis());
        }
        version++;
        if (!(action instanceof Operation.Action.Touch)) {
            step++;
            etag = new RowStamp(Ballot.of(0, 1 + step / 10, 1), step);
        }
    }

    private void expire(Planned planned, long ttl) {
        expiresAt = ttl == Operation.Action.NO_TTL ? Long.MAX_VALUE : planned.effect() + ttl;
    }

    private void clear() {
        value = Bytes.EMPTY;
        etag = RowStamp.NONE;
        version = 0;
        expiresAt = Long.MAX_VALUE;
    }
}
