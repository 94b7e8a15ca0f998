package io.trivet.system.consul;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.trivet.local.tools.HttpAccess;
import io.trivet.system.cluster.ClientEventLoop;
import io.trivet.system.cluster.NodeUnderTest;
import io.trivet.system.consul.ConsulClient.Reply;
import io.trivet.system.consul.SessionHistory.Call;
import io.trivet.system.consul.SessionHistory.Outcome;
import io.trivet.system.consul.SessionHistory.Step;
import io.trivet.system.support.RepeatedCalls;
import io.trivet.system.support.TimedWait;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Lets sessions compete for locks, and records their calls. Each call goes to a random node. */
public final class SessionLoad implements AutoCloseable {
    private static final int CLIENTS = 6;
    private static final int LOCKS = 2;
    private static final int TTL_SECONDS = 1;
    private static final int EXPIRE_ONE_IN = 8;

    /** Longer than a session lasts, so that some answers arrive after its end. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private static final String SESSION = """
            {"TTL": "%ds", "LockDelay": "%dms", "Behavior": "%s"}""";
    private static final String GUARDED_WRITE = """
            [{"KV": {"Verb": "check-session", "Key": "%1$s", "Session": "%2$s"}},
             {"KV": {"Verb": "set", "Key": "%1$s/data", "Flags": %3$d}}]""";

    private final Queue<SessionHistory> sessions = new ConcurrentLinkedQueue<>();
    private final Map<Long, Long> clockJumpEndsByStart = new ConcurrentHashMap<>();
    private final AtomicLong writes = new AtomicLong();
    private final AtomicLong expiries = new AtomicLong();
    private final Random random = new Random();
    private final ConsulClient consul;
    private final List<NodeUnderTest> nodes;
    private final String prefix;
    private final Duration pause;
    private final List<RepeatedCalls> clients;
    private volatile boolean closed;

    /** Starts the clients. */
    public SessionLoad(
            ClientEventLoop loop, HttpAccess access, List<NodeUnderTest> nodes, String prefix, Duration pause) {
        this.consul = new ConsulClient(loop, access, TIMEOUT);
        this.nodes = nodes;
        this.prefix = prefix;
        this.pause = pause;
        clients = Stream.generate(() -> new RepeatedCalls("consul-session", pause, this::runSession))
                .limit(CLIENTS)
                .toList();
    }

    private void runSession() {
        long start = System.nanoTime();
        String fields =
                SESSION.formatted(TTL_SECONDS, 50 * random.nextInt(2), random.nextBoolean() ? "release" : "delete");
        Reply created = put("/v1/session/create", fields).await();
        if (outcomeOf(created) != Outcome.DONE) {
            return;
        }
        SessionHistory session = new SessionHistory(
                new JsonObject(created.text()).getString("ID"),
                prefix + random.nextInt(LOCKS),
                TimeUnit.SECONDS.toNanos(TTL_SECONDS),
                new CopyOnWriteArrayList<>());
        session.calls().add(new Call(Step.RENEW, Outcome.DONE, start, System.nanoTime(), 0));
        sessions.add(session);
        call(session, Step.ACQUIRE).await();
        // A client writes whatever the answer was, so only check-session protects the data.
        if (call(session, Step.WRITE).await() != Outcome.REFUSED) {
            call(session, Step.RENEW).await();
            loseLock(session);
            Future.all(call(session, Step.RENEW), call(session, Step.WRITE)).await();
        }
    }

    /** Writes race with each way to lose a lock. */
    private void loseLock(SessionHistory session) {
        if (random.nextInt(EXPIRE_ONE_IN) > 0) {
            Future.all(call(session, Step.WRITE), call(session, random.nextBoolean() ? Step.RELEASE : Step.DESTROY))
                    .await();
            return;
        }
        while (!closed && call(session, Step.WRITE).await() != Outcome.REFUSED) {
            TimedWait.sleep(pause);
        }
        if (!closed && session.hasHeld()) {
            expiries.incrementAndGet();
        }
    }

    private Future<Outcome> call(SessionHistory session, Step step) {
        long start = System.nanoTime();
        Future<Reply> sent = switch (step) {
            case RENEW -> put("/v1/session/renew/" + session.id(), "");
            case DESTROY -> put("/v1/session/destroy/" + session.id(), "");
            case ACQUIRE -> put("/v1/kv/" + session.lock() + "?acquire=" + session.id(), "");
            case RELEASE -> put("/v1/kv/" + session.lock() + "?release=" + session.id(), "");
            case WRITE ->
                put("/v1/txn", GUARDED_WRITE.formatted(session.lock(), session.id(), writes.incrementAndGet()));
        };
        return sent.map(reply -> {
            Outcome outcome = outcomeOf(reply);
            long index = step == Step.WRITE && outcome == Outcome.DONE ? writtenIndex(reply) : 0;
            session.calls().add(new Call(step, outcome, start, System.nanoTime(), index));
            return outcome;
        });
    }

    private Future<Reply> put(String path, String body) {
        return consul.send(HttpMethod.PUT, nodes.get(random.nextInt(nodes.size())), path, body);
    }

    private static Outcome outcomeOf(Reply reply) {
        assertFalse(reply.text().contains("internal error"), reply::toString);
        return switch (reply.status()) {
            case 200 -> Boolean.FALSE.equals(Json.decodeValue(reply.text())) ? Outcome.REFUSED : Outcome.DONE;
            case 404, 409 -> Outcome.REFUSED;
            case 0, 500 -> reply.text().startsWith("invalid session") ? Outcome.REFUSED : Outcome.UNKNOWN;
            // Unlike a refusal, a full disk says nothing about the session or its lock.
            case 507 -> Outcome.UNKNOWN;
            default -> throw new AssertionError("Unexpected answer: " + reply);
        };
    }

    private static long writtenIndex(Reply reply) {
        return new JsonObject(reply.text())
                .getJsonArray("Results")
                .getJsonObject(1)
                .getJsonObject("KV")
                .getLong("ModifyIndex");
    }

    /** Runs a fault that makes a clock wrong and corrects it. Sessions may end before their TTL meanwhile. */
    public void duringClockJump(Runnable fault) {
        long start = System.nanoTime();
        fault.run();
        clockJumpEndsByStart.put(start, System.nanoTime());
    }

    /** Waits until this many further sessions have held a lock. */
    public void awaitHolders(int more) {
        long wanted = holders() + more;
        await(() -> holders() >= wanted);
    }

    private void await(BooleanSupplier progress) {
        TimedWait.until("waiting for the sessions", Duration.ofMinutes(2), () -> {
            clients.forEach(RepeatedCalls::check);
            return progress.getAsBoolean() ? Optional.empty() : Optional.of(summary());
        });
    }

    /** Goes on until locks were lost in all three ways. Then stops the clients, checks the history, and sums it up. */
    public String stopAndVerify() {
        await(() -> expiries.get() > 0
                && Stream.of(Step.WRITE, Step.RELEASE, Step.DESTROY).allMatch(step -> count(Outcome.DONE, step) > 0));
        close();
        clients.forEach(calls -> calls.stop(Duration.ofMinutes(1)));
        List<SessionHistory> all = new ArrayList<>(sessions);
        clockJumpEndsByStart.forEach((start, end) -> all.replaceAll(session -> session.withWrongClock(start, end)));
        SessionHistory.verify(all);
        return summary();
    }

    private long holders() {
        return sessions.stream().filter(SessionHistory::hasHeld).count();
    }

    private long count(Outcome outcome, Step... steps) {
        return sessions.stream()
                .flatMap(session -> session.calls(outcome, steps))
                .count();
    }

    private String summary() {
        return "%,d sessions, %,d holders, %d expired holders, %,d guarded writes, %,d unknown outcomes"
                .formatted(
                        sessions.size(),
                        holders(),
                        expiries.get(),
                        count(Outcome.DONE, Step.WRITE),
                        count(Outcome.UNKNOWN, Step.values()));
    }

    @Override
    public void close() {
        closed = true;
        clients.forEach(RepeatedCalls::close);
    }
}
