package io.trivet.deploy.availability;

import io.trivet.deploy.tools.Cancellation;
import io.trivet.deploy.tools.UserError;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;

/** One fault after the other, under load. Works on the thread of the command, which may wait. */
final class FaultSeries {
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(100);
    /** A fault, also one that ends with the start of a killed node on a busy machine. */
    private static final Duration ACTION_LIMIT = Duration.ofMinutes(3);
    /** Copies that were made elsewhere meanwhile go home again. */
    private static final Duration WHOLE_LIMIT = Duration.ofMinutes(3);

    private final Vertx vertx;
    private final FaultTarget target;
    private final LoadGenerator load;
    private final AvailabilityOptions.Phases phases;
    private final Screen screen;
    private final Cancellation interruption;
    private final List<FaultRound> rounds = new ArrayList<>();
    private long drawn;

    FaultSeries(
            Vertx vertx,
            FaultTarget target,
            LoadGenerator load,
            AvailabilityOptions.Phases phases,
            Screen screen,
            Cancellation interruption) {
        this.vertx = vertx;
        this.target = target;
        this.load = load;
        this.phases = phases;
        this.screen = screen;
        this.interruption = interruption;
    }

    /** Until each of them was measured; void ones once more, but never more than twice as many in all. */
    List<FaultRound> run(List<String> faults) {
        Deque<String> left = new ArrayDeque<>(faults);
        while (!left.isEmpty()) {
            String fault = left.removeFirst();
            FaultRound round = run(fault, "%d of %d: ".formatted(rounds.size() + 1, rounds.size() + 1 + left.size()));
            rounds.add(round);
            if (round.faultWindow().isVoid() && rounds.size() + left.size() < 2 * faults.size()) {
                screen.say("  This program itself did not get to run; so it is void, and will be done once more.");
                left.addLast(fault);
            }
        }
        return rounds();
    }

    List<FaultRound> rounds() {
        return List.copyOf(rounds);
    }

    private FaultRound run(String text, String number) {
        awaitWhole();
        FaultTarget.Fault fault = done("what is to be broken", target.fault(text));
        screen.say(System.lineSeparator() + number + fault.description());
        Course course = new Course(fault, load.startRecording());
        try {
            wait(course, course.origin() + phases.before().toNanos() + someOfASecond());
            course.breaks(System.nanoTime());
            carryOut(course, fault.inject());
            wait(course, System.nanoTime() + phases.during().toNanos());
        } finally {
            if (course.isBroken()) {
                course.mends(System.nanoTime());
                mend(course);
            }
        }
        wait(course, System.nanoTime() + phases.after().toNanos());
        FaultRound round = course.at(System.nanoTime());
        screen.draw(TextReport.of(round));
        return round;
    }

    /** Not always at the beginning of a second, which would then nearly always have had a success before. */
    private static long someOfASecond() {
        return ThreadLocalRandom.current().nextLong(ClientTimeline.NANOS_PER_SECOND);
    }

    // ---------------------------------------------------------------- parts of a round

    private void carryOut(Course course, Runnable action) {
        Future<?> done = begin(action);
        until(course, done::isComplete, ACTION_LIMIT);
        done(course.fault().description(), done);
    }

    private Future<?> begin(Runnable action) {
        return vertx.executeBlocking(() -> {
            action.run();
            return true;
        });
    }

    /** Whatever happens: nobody else knows what is broken. */
    private void mend(Course course) {
        Future<?> done = begin(course.fault().repair());
        while (!done.isComplete() && !interruption.await(BETWEEN_LOOKS)) {
            look(course);
        }
        done("mending", done);
    }

    private void wait(Course course, long time) {
        until(course, () -> System.nanoTime() - time >= 0, Duration.ofNanos(Long.MAX_VALUE));
    }

    private void until(Course course, BooleanSupplier end, Duration limit) {
        long begun = System.nanoTime();
        while (!end.getAsBoolean()) {
            if (System.nanoTime() - begun > limit.toNanos()) {
                throw new UserError(
                        "'" + course.fault().description() + "' is not done after " + limit.toSeconds() + " s.");
            }
            if (load.hasFailed()) {
                done("the load", load.stop());
            }
            look(course);
            interruption.await(BETWEEN_LOOKS);
            interruption.throwIfCancelled();
        }
    }

    private void look(Course course) {
        if (course.isMended()) {
            course.fault()
                    .offline()
                    .forEach(at -> target.isReady(at).onSuccess(ready -> course.heard(at, ready, System.nanoTime())));
        }
        if (screen.isLive() && System.nanoTime() - drawn > ClientTimeline.NANOS_PER_SECOND) {
            drawn = System.nanoTime();
            screen.draw(TextReport.of(course.at(drawn)));
        }
    }

    void awaitWhole() {
        long begun = System.nanoTime();
        while (!done("a look at the store", target.isFullyRecovered())) {
            if (System.nanoTime() - begun > WHOLE_LIMIT.toNanos()) {
                throw new UserError("Not everything is in its place after " + WHOLE_LIMIT.toSeconds()
                        + " s, so nothing more is broken. See what the store says of itself.");
            }
            interruption.await(BETWEEN_LOOKS);
            interruption.throwIfCancelled();
        }
    }

    private static <T> T done(String what, Future<T> future) {
        return BlockingWait.result(what, ACTION_LIMIT, future);
    }
}
