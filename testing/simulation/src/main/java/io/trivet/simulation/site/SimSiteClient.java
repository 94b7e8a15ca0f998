package io.trivet.simulation.site;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.link.CausalRequest;
import io.trivet.core.routing.GatewayRequest;
import io.trivet.core.routing.GatewayResult;
import io.trivet.core.sharing.SharedRow;
import io.trivet.core.sharing.SiteId;
import io.trivet.core.sharing.VectorClock;
import io.trivet.simulation.node.SimNode;
import io.trivet.simulation.run.SeededRandom;
import io.vertx.core.Future;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Uses the keys without a home, each time at any site. With a causal session, it checks that it sees its own past, and
 * the past of the sessions whose writes it has read.
 */
final class SimSiteClient {
    private static final int WAIT_MILLIS = 400;
    private static final int GIVE_UP_MILLIS = 2_500;

    private final SiteSimulation run;
    private final SeededRandom random;
    private final Kind kind;
    private final boolean causal;
    private final Map<Bytes, Cause> causes;
    private final Map<Bytes, VectorClock> past = new TreeMap<>();

    private Optional<CausalRequest.Token> token = Optional.empty();
    private int awaited;

    enum Kind {
        WITHOUT_SESSION,
        MOVING_SESSION,
        /** Never waits for its token, so it is fast enough to see the rows of a round arrive. */
        SETTLED_SESSION
    }

    /** Everything that a session had seen when it wrote a value at this site. */
    record Cause(SiteId site, Map<Bytes, VectorClock> past) {}

    /** @param causes by value; all clients share them */
    SimSiteClient(SiteSimulation run, SeededRandom random, Kind kind, Map<Bytes, Cause> causes) {
        this.run = run;
        this.random = random;
        this.kind = kind;
        this.causal = kind != Kind.WITHOUT_SESSION;
        this.causes = causes;
    }

    void next() {
        int number = ++awaited;
        if (run.isHealed()) {
            return;
        }
        if (token.filter(last -> run.plan().hasRemoved(last.site())).isPresent()) {
            token = Optional.empty();
            past.clear();
        }
        SimSite site = token.filter(last -> kind == Kind.SETTLED_SESSION || random.oneIn(2))
                .map(last -> run.site(last.site()))
                .orElseGet(() -> random.pick(run.sites()));
        SimNode gateway = site.cluster().pickGateway(random);
        Bytes key = random.pick(causal ? run.sessionKeys() : run.keysWithoutHome());
        GatewayRequest request = GatewayRequest.of(key, randomAction());
        Runnable proceed = () -> {
            if (awaited == number) {
                awaited++;
                run.time().schedule(1 + run.thinkMillis(random) / (causal ? 8 : 1), this::next);
            }
        };
        run.time().schedule(GIVE_UP_MILLIS, proceed);
        gateway.time()
                .deliver(() -> send(site, gateway, request, () -> awaited == number)
                        .onFailure(site::onFailure)
                        .onComplete(any -> proceed.run()));
    }

    private Operation.Action randomAction() {
        int choice = random.below(10);
        if (causal && choice < 6) {
            return new Operation.Action.Get();
        }
        if (choice == 0) {
            return new Operation.Action.Touch(random.between(1_000_000, 2_000_000));
        }
        return choice % 3 == 0 || choice == 1
                ? new Operation.Action.Delete()
                : new Operation.Action.Put(run.nextValue(), "", choice == 2 ? random.between(50, 600) : 0);
    }

    private Future<?> send(SimSite site, SimNode gateway, GatewayRequest request, BooleanSupplier stillAwaited) {
        if (!gateway.canRoute() || causal && (site.plan().version() == 0 || !site.isActive())) {
            return Future.succeededFuture();
        }
        run.counters().operations++;
        site.cluster().trace().add(() -> gateway + " gets " + request.key() + " " + request.action() + " " + token);
        Optional<SharedRowCheck.Write> write =
                request.isRead() ? Optional.empty() : Optional.of(run.rows().beginWrite(site, request));
        if (!causal) {
            return gateway.gateway()
                    .submit(request)
                    .onSuccess(result -> run.rows().endWrite(write.get(), result));
        }
        if (request.action() instanceof Operation.Action.Put put) {
            causes.put(put.value(), new Cause(site.id(), new TreeMap<>(past)));
        }
        return new CausalRequest(
                        gateway.gateway()::submit, gateway.time(), site.plan(), site.id(), site.settings(), WAIT_MILLIS)
                .run(request, token.stream().toList())
                .onFailure(notSent -> write.ifPresent(failed -> run.rows()
                        .endWrite(
                                failed, new GatewayResult.NotApplied(OperationId.NONE, GatewayResult.Reason.DEADLINE))))
                .onSuccess(result -> {
                    write.ifPresent(ended -> run.rows().endWrite(ended, result.result()));
                    if (result.token().isPresent() && stillAwaited.getAsBoolean()) {
                        onServed(site, request.key(), result);
                    }
                });
    }

    private void onServed(SimSite site, Bytes key, CausalRequest.Result result) {
        site.cluster().trace().add(() -> "answers a session for " + key + ": " + result);
        run.counters().sessionMoves +=
                token.filter(last -> !last.site().equals(site.id())).stream().count();
        token = result.token();
        if (result.result() instanceof GatewayResult.Done done) {
            see(key, VectorClock.NONE.raise(site.id(), done.reply().fencingNumber()));
            return;
        }
        SharedRow row = ((GatewayResult.Found) result.result())
                .row()
                .flatMap(found -> run.read(site, key, found))
                .orElse(SharedRow.NONE);
        if (!run.rows().includes(site, key, row, past.getOrDefault(key, VectorClock.NONE))) {
            run.report("key " + key + ": a session has seen " + past.get(key) + ", and reads " + row + " at " + site);
        }
        see(key, row.clock());
        row.versions().stream()
                .flatMap(version ->
                        Optional.ofNullable(causes.get(version.value().bytes())).stream())
                .filter(cause -> !run.plan().hasRemoved(cause.site))
                .forEach(cause -> cause.past.forEach(this::see));
    }

    private void see(Bytes key, VectorClock clock) {
        past.merge(key, clock, VectorClock::merge);
    }
}
