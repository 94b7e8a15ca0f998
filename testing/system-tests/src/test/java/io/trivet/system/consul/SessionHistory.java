package io.trivet.system.consul;

import io.trivet.system.check.GuaranteeViolation;
import java.util.Collection;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.Stream;

/**
 * The calls of one session, which tries once to acquire one lock. Times are nanoseconds of the test's clock.
 * A call with an unknown outcome may take effect at any time after its start.
 */
record SessionHistory(String id, String lock, long ttl, List<Call> calls) {
    /** A write is a transaction with {@code check-session}. The creation counts as the first renewal. */
    enum Step {
        RENEW,
        ACQUIRE,
        WRITE,
        RELEASE,
        DESTROY
    }

    enum Outcome {
        DONE,
        REFUSED,
        UNKNOWN
    }

    /** @param index orders the successful writes under one lock */
    record Call(Step step, Outcome outcome, long start, long end, long index) {}

    /** The session got its lock at {@code from} or earlier, and lost it at {@code until} or later. */
    private record Tenure(SessionHistory session, long from, long until, LongSummaryStatistics indexes) {
        boolean canPrecede(Tenure next) {
            return until <= next.from && indexes.getMax() < next.indexes.getMin();
        }
    }

    static void verify(Collection<SessionHistory> sessions) {
        sessions.forEach(SessionHistory::verifyOwnCalls);
        List<Tenure> tenures = sessions.stream()
                .filter(SessionHistory::hasHeld)
                .map(SessionHistory::tenure)
                .toList();
        for (int i = 0; i < tenures.size(); i++) {
            Tenure one = tenures.get(i);
            for (Tenure other : tenures.subList(0, i)) {
                if (one.session.lock.equals(other.session.lock) && !one.canPrecede(other) && !other.canPrecede(one)) {
                    throw new GuaranteeViolation("Two sessions have held one lock:%n%s%n%s", one, other);
                }
            }
        }
    }

    /** A clock that is wrong within the TTL after the last renewal may end the session early. All other rules hold. */
    SessionHistory withWrongClock(long from, long until) {
        long renewed = lastStart(calls(Outcome.DONE, Step.RENEW));
        return from <= renewed + ttl && renewed <= until ? new SessionHistory(id, lock, 0, calls) : this;
    }

    private void verifyOwnCalls() {
        long ended =
                Math.min(firstEnd(calls(Outcome.DONE, Step.DESTROY)), firstEnd(calls(Outcome.REFUSED, Step.RENEW)));
        require(calls(Outcome.DONE, Step.RENEW).allMatch(call -> call.start < ended), "was renewed after its end");
        if (!hasHeld()) {
            return;
        }
        require(calls(Outcome.REFUSED, Step.ACQUIRE).findAny().isEmpty(), "has held a lock that it was refused");
        Tenure tenure = tenure();
        long refused =
                firstEnd(calls(Outcome.REFUSED, Step.WRITE, Step.RELEASE).filter(call -> call.start > tenure.from));
        long lost = Math.min(Math.min(ended, refused), firstEnd(calls(Outcome.DONE, Step.RELEASE)));
        require(tenure.until < lost, "has lost its lock too early, or has used it afterwards");
    }

    private void require(boolean holds, String violation) {
        if (!holds) {
            throw new GuaranteeViolation("A session %s: %s", violation, this);
        }
    }

    /** A holder may rely on its lock for the TTL after each renewal, until it gives the lock up. */
    private Tenure tenure() {
        long givenUp = calls.stream()
                .filter(call -> call.step == Step.RELEASE || call.step == Step.DESTROY)
                .mapToLong(Call::start)
                .reduce(Long.MAX_VALUE, Math::min);
        long promised = Math.min(givenUp, lastStart(calls(Outcome.DONE, Step.RENEW)) + ttl);
        return new Tenure(
                this,
                firstEnd(callsAsHolder()),
                Math.max(promised, lastStart(callsAsHolder())),
                calls(Outcome.DONE, Step.WRITE).mapToLong(Call::index).summaryStatistics());
    }

    boolean hasHeld() {
        return callsAsHolder().findAny().isPresent();
    }

    private Stream<Call> callsAsHolder() {
        return calls(Outcome.DONE, Step.ACQUIRE, Step.WRITE, Step.RELEASE);
    }

    Stream<Call> calls(Outcome outcome, Step... steps) {
        return calls.stream()
                .filter(call -> call.outcome == outcome && List.of(steps).contains(call.step));
    }

    private static long firstEnd(Stream<Call> some) {
        return some.mapToLong(Call::end).reduce(Long.MAX_VALUE, Math::min);
    }

    private static long lastStart(Stream<Call> some) {
        return some.mapToLong(Call::start).max().orElseThrow();
    }
}
