package io.trivet.simulation.site;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Condition;
import io.trivet.core.data.Operation;
import io.trivet.core.data.WriteReply;
import io.trivet.core.routing.GatewayRequest;
import io.trivet.core.routing.GatewayResult;
import io.trivet.core.routing.RequestTimeline;
import io.trivet.core.sharing.SitePlan;
import io.trivet.core.transaction.TransactionOutcome;
import io.trivet.core.transaction.TransactionRequest;
import io.trivet.core.transaction.TransactionRequest.StoredLimit;
import io.trivet.simulation.node.SimNode;
import io.trivet.simulation.run.SeededRandom;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Uses a counter and a lock with a home, and checks that both stay safe while the home moves. */
final class SimHomeClient {
    static final Bytes COUNTER = Bytes.utf8("home_counter");
    static final Bytes LOCK = Bytes.utf8("home_lock");

    /** Is not shared, and sorts first. So it is the anchor, and a commit precedes the end of the counter's intent. */
    private static final Bytes LOCAL = Bytes.utf8("a");

    private static final int LEASE_MILLIS = 300;
    private static final int CLOCK_SKEW_MILLIS = 20;

    private final SiteSimulation run;
    private final SeededRandom random;

    private long counter;
    private long fencingNumber;
    private long counterRemovals;
    private Optional<Lease> lease = Optional.empty();

    /** @param removals the number of removed sites when the lease was requested */
    private record Lease(UUID id, SimSite site, int planVersion, long removals, long heldUntil) {}

    SimHomeClient(SiteSimulation run, SeededRandom random) {
        this.run = run;
        this.random = random;
    }

    /** Starts the next request without waiting for the previous one, so that requests meet the move of a home. */
    void next() {
        if (run.isHealed()) {
            return;
        }
        run.time().schedule(run.thinkMillis(random), this::next);
        SimSite site = randomSite();
        SimNode gateway = site.cluster().pickGateway(random);
        if (!gateway.canRoute() || site.plan().version() == 0 || !site.isActive()) {
            return;
        }
        run.counters().operations++;
        switch (random.below(5)) {
            case 0, 1, 2 -> increment(site, gateway);
            case 3 -> acquire(site, gateway);
            default -> lease.ifPresent(held -> releaseAndUse(held, gateway));
        }
    }

    /** Mostly chooses a site that takes itself for the home. */
    private SimSite randomSite() {
        List<SimSite> homes = run.sites().stream()
                .filter(site -> site.plan()
                        .prefixOf(COUNTER)
                        .flatMap(SitePlan.Prefix::home)
                        .equals(Optional.of(site.id())))
                .toList();
        return random.pick(homes.isEmpty() || random.oneIn(5) ? run.sites() : homes);
    }

    /** A removed site may take increments with it, but never those that a remaining site holds. */
    private void increment(SimSite site, SimNode gateway) {
        long removals = run.removals();
        long acknowledged = counterRemovals == removals ? counter : 0;
        long copied = run.sites().stream()
                .flatMap(other -> run.rows().versionsAt(other, COUNTER).stream())
                .filter(version -> version.count() <= fencingNumber && isNewestTerm(version.count()))
                .mapToLong(version -> Long.parseLong(version.value().bytes().text()))
                .reduce(0, Math::max);
        long fencingBefore = fencingNumber;
        sendIncrement(gateway)
                .onSuccess(found -> found.filter(reply -> !reply.isDecline() && run.removals() == removals)
                        .ifPresent(reply -> {
                            run.counters().homeWrites++;
                            site.cluster().trace().add(() -> "has incremented " + COUNTER + ": " + reply);
                            if (reply.counter() <= Math.max(acknowledged, copied)
                                    || reply.fencingNumber() <= fencingBefore) {
                                run.report("key " + COUNTER + ": " + site + " answers " + reply + " after the value "
                                        + Math.max(acknowledged, copied) + " and the fencing number " + fencingBefore);
                            }
                            counter = Math.max(reply.counter(), counterRemovals == removals ? counter : 0);
                            counterRemovals = removals;
                            fencingNumber = Math.max(fencingNumber, reply.fencingNumber());
                        }));
    }

    /** A copy from an earlier home may be a late write that a later home has overruled. */
    private boolean isNewestTerm(long count) {
        return fencingNumber - count < 1_000_000;
    }

    private Future<Optional<WriteReply>> sendIncrement(SimNode gateway) {
        Operation.Action increment = new Operation.Action.Increment(1);
        if (random.oneIn(2)) {
            return write(gateway, COUNTER, increment);
        }
        return commit(gateway, List.of(), new TransactionRequest.Item(COUNTER, increment))
                .map(decided -> decided.map(committed -> committed.writes().get(COUNTER)));
    }

    /** Sites have different clocks, so a lease has its full length only while its home stays. */
    private void acquire(SimSite site, SimNode gateway) {
        long now = run.time().now();
        Lease wanted = new Lease(
                new UUID(0, random.nextLong()),
                site,
                run.plan().version(),
                run.removals(),
                now + LEASE_MILLIS - CLOCK_SKEW_MILLIS);
        Optional<Lease> before = lease;
        write(gateway, LOCK, new Operation.Action.Acquire(wanted.id, "", 1, LEASE_MILLIS, 0))
                .onSuccess(reply -> reply.filter(granted -> !granted.isDecline())
                        .ifPresent(granted -> {
                            before.filter(held -> lease.equals(before) && held.site == site)
                                    .filter(held ->
                                            held.planVersion == run.plan().version() && run.isSettled())
                                    .filter(held -> run.time().now() < held.heldUntil)
                                    .ifPresent(
                                            held -> run.report("key " + LOCK + ": a lease has ended early at " + site));
                            lease = Optional.of(wanted);
                        }));
    }

    /** The other site's copy may still show the released lease. */
    private void releaseAndUse(Lease held, SimNode user) {
        lease = Optional.empty();
        Condition stillHeld = new Condition.Held(LOCK, held.id);
        SimSite site = random.pick(run.sites());
        SimNode gateway = site.cluster().areGatewaysReady() && site.isActive()
                ? site.cluster().pickGateway(random)
                : user;
        write(held.site.cluster().pickGateway(random), LOCK, new Operation.Action.Release(held.id))
                .compose(
                        reply -> reply.filter(released -> !released.isDecline()).isPresent()
                                ? commit(gateway, List.of(stillHeld))
                                : Future.succeededFuture(Optional.empty()))
                .onSuccess(decided -> decided.filter(committed -> run.removals() == held.removals)
                        .ifPresent(committed -> run.report("key " + LOCK + ": a released lease has committed")));
    }

    private static Future<Optional<WriteReply>> write(SimNode gateway, Bytes key, Operation.Action action) {
        return gateway.submit(GatewayRequest.of(key, action))
                .map(result ->
                        result instanceof GatewayResult.Done done ? Optional.of(done.reply()) : Optional.empty());
    }

    private Future<Optional<TransactionOutcome.Decided>> commit(
            SimNode gateway, List<Condition> conditions, TransactionRequest.Item... writes) {
        List<TransactionRequest.Item> items = new ArrayList<>(List.of(writes));
        items.add(new TransactionRequest.Item(LOCAL, new Operation.Action.Put(run.nextValue(), "", 0)));
        TransactionRequest request = new TransactionRequest(
                conditions, items, 0, StoredLimit.NONE, 0, 700, Optional.empty(), RequestTimeline.NONE, "");
        return gateway.submit(request)
                .map(outcome -> outcome instanceof TransactionOutcome.Decided decided
                                && decided.decision().isCommitted()
                        ? Optional.of(decided)
                        : Optional.empty());
    }
}
