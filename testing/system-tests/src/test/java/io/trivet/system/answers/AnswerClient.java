package io.trivet.system.answers;

import io.trivet.simulation.answer.AnswerCheck;
import io.trivet.simulation.answer.AnswerCounts;
import io.trivet.system.chaos.CheckedLoad;
import io.trivet.system.cluster.ClientEventLoop;
import io.trivet.system.cluster.ClusterUnderTest;
import io.trivet.system.cluster.TestHttpClient;
import io.trivet.system.cluster.TestHttpClient.Answer;
import io.trivet.system.cluster.TestHttpClient.Request;
import io.trivet.system.consul.ConsulClient;
import io.trivet.system.support.TimedWait;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Sends blocking requests to random nodes, and lets all threads of a load share one checker and one clock. */
final class AnswerClient {
    static final Set<Integer> NO_ANSWER = Set.of(0, 503, 504);

    /** Outlasts the longest wait of a query. */
    static final Duration TIMEOUT = Duration.ofSeconds(45);

    private static final Duration RETRY_LIMIT = Duration.ofMinutes(10);
    private static final Duration RETRY_PAUSE = Duration.ofMillis(50);
    private static final long CLOCK_OFFSET = System.currentTimeMillis() - System.nanoTime() / 1_000_000;

    final AnswerCounts counts = new AnswerCounts();
    final AnswerCheck check = new AnswerCheck(counts);
    final ClientEventLoop loop = new ClientEventLoop();
    final ClusterUnderTest cluster;
    final CheckedLoad.Options options;
    final TestHttpClient http;
    private final ConsulClient consul;

    AnswerClient(ClusterUnderTest cluster, CheckedLoad.Options options) {
        this.cluster = cluster;
        this.options = options;
        http = new TestHttpClient(loop.vertx(), 64, (int) TIMEOUT.toMillis(), options.access());
        consul = new ConsulClient(loop, options.access(), TIMEOUT);
    }

    /** Returns the milliseconds since 1970, but never goes back. */
    static long now() {
        return CLOCK_OFFSET + System.nanoTime() / 1_000_000;
    }

    static <T> T pick(List<T> things) {
        return things.get(ThreadLocalRandom.current().nextInt(things.size()));
    }

    static boolean oneIn(int cases) {
        return ThreadLocalRandom.current().nextInt(cases) == 0;
    }

    /** Every use of the checker and its mirrors needs this lock. */
    synchronized void record(Consumer<AnswerCheck> action) {
        action.accept(check);
    }

    /** The status is 0 if the connection has failed. */
    Answer send(Request request) {
        return loop.submit(() -> http.send(pick(cluster.nodes()), request))
                .otherwise(cause -> new Answer(0, Optional.empty(), Optional.empty(), cause.toString()))
                .await();
    }

    /** Repeats the request while a fault hides its outcome. A full disk (507) says nothing about earlier attempts. */
    Answer sendUntil(Request request, Predicate<Answer> isFinal) {
        Predicate<Answer> isKnown =
                answer -> !NO_ANSWER.contains(answer.status()) && answer.status() != 507 && isFinal.test(answer);
        long end = now() + RETRY_LIMIT.toMillis();
        for (Answer answer = send(request); ; answer = send(request)) {
            if (isKnown.test(answer)) {
                return answer;
            } else if (now() > end) {
                throw new AssertionError(request.path() + " still gets " + answer);
            }
            TimedWait.sleep(RETRY_PAUSE);
        }
    }

    <T> Optional<T> ask(String kind, Request request, BiFunction<AnswerCheck.Request, Answer, T> reader) {
        return ask(kind, request.path(), () -> answered(send(request), NO_ANSWER), reader);
    }

    /** Like Consul, this API answers 500 while it is unavailable. The answer's version is its index. */
    <T> Optional<T> askConsul(String kind, String path, BiFunction<AnswerCheck.Request, Answer, T> reader) {
        Supplier<Optional<Answer>> call = () -> consul.get(pick(cluster.nodes()), path)
                .map(reply -> new Answer(reply.status(), Optional.empty(), Optional.of(reply.index()), reply.text()))
                .map(answer -> answered(answer, Set.of(0, 500)))
                .await();
        return ask(kind, path, call, reader);
    }

    private static Optional<Answer> answered(Answer answer, Set<Integer> failures) {
        return Optional.of(answer).filter(any -> !failures.contains(answer.status()));
    }

    /**
     * @param call returns empty if a fault has prevented the answer
     * @param reader may use the checker. If it throws, the answer is a violation.
     */
    <A, T> Optional<T> ask(
            String kind, String text, Supplier<Optional<A>> call, BiFunction<AnswerCheck.Request, A, T> reader) {
        long from = now();
        Optional<A> answer = call.get();
        AnswerCheck.Request request = new AnswerCheck.Request(kind, from, now(), text);
        if (answer.isEmpty()) {
            record(any -> check.addFailure(kind));
            TimedWait.sleep(RETRY_PAUSE);
        }
        synchronized (this) {
            try {
                return answer.map(found -> reader.apply(request, found));
            } catch (RuntimeException | AssertionError unreadable) {
                check.addViolation(request, unreadable + ". The answer was " + answer.get());
                return Optional.empty();
            }
        }
    }
}
