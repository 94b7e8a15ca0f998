package io.trivet.core.link;

import io.trivet.core.FutureSequence;
import io.trivet.core.Scheduler;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Row;
import io.trivet.core.routing.GatewayRequest;
import io.trivet.core.routing.GatewayResult;
import io.trivet.core.sharing.SharedKeyRules;
import io.trivet.core.sharing.SiteId;
import io.trivet.core.sharing.SitePlan;
import io.trivet.core.sharing.VectorClock;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Runs one operation of a session that sees its own past at every site. */
public final class CausalRequest {
    private final Function<GatewayRequest, Future<GatewayResult>> gateway;
    private final SiteRecords records;
    private final Scheduler scheduler;
    private final SitePlan plan;
    private final SiteId self;
    private final long pauseMillis;
    private final long deadline;

    /** A site with this round of the named site has all that the session has seen (rule wait-for-session-token). */
    public record Token(SiteId site, long round) {}

    /** @param token for the session's next operation; empty if its previous token still applies */
    public record Result(GatewayResult result, Optional<Token> token) {}

    /**
     * @param plan may be outdated. The request then only waits for a site that has been removed.
     * @param waitMillis how long the request may wait for rows of other sites
     */
    public CausalRequest(
            Function<GatewayRequest, Future<GatewayResult>> gateway,
            Scheduler scheduler,
            SitePlan plan,
            SiteId self,
            LinkSettings settings,
            long waitMillis) {
        this.gateway = gateway;
        this.records = new SiteRecords(gateway);
        this.scheduler = scheduler;
        this.plan = plan;
        this.self = self;
        this.pauseMillis = settings.pauseMillis() / 2 + 1;
        this.deadline = scheduler.nowMillis() + waitMillis;
    }

    /** Fails with a {@link LinkException} only if nothing was changed. */
    public Future<Result> run(GatewayRequest request, List<Token> past) {
        return FutureSequence.forEach(past, token -> await(token.site, token.round))
                .compose(arrived -> request.isRead() ? read(request) : write(request));
    }

    private Future<Result> read(GatewayRequest request) {
        int maxBytes = ((Operation.Action.Get) request.action()).maxBytes();
        return gateway.apply(request.withAction(new Operation.Action.Get(maxBytes, true, false)))
                .compose(result -> result instanceof GatewayResult.Found found
                        ? awaitCauses(found.row()).compose(arrived -> withToken(result))
                        : Future.succeededFuture(new Result(result, Optional.empty())));
    }

    /** The session could otherwise see a reply, and then miss the question (rule wait-for-causes). */
    private Future<Void> awaitCauses(Optional<Row> row) {
        VectorClock rounds =
                row.map(found -> SharedKeyRules.roundsBefore(found.state())).orElse(VectorClock.NONE);
        return FutureSequence.forEach(
                rounds.counts().entrySet(),
                round -> plan.hasRemoved(round.getKey())
                        ? Future.succeededFuture()
                        : await(round.getKey(), round.getValue()));
    }

    /** Without a token, the session cannot rely on its write. A retry with the same idempotency key gets one. */
    private Future<Result> write(GatewayRequest request) {
        return nextRound()
                .compose(round ->
                        gateway.apply(request.withAction(new Operation.Action.Causal(request.action(), round))))
                .compose(result -> result instanceof GatewayResult.Done
                        ? withToken(result)
                                .otherwise(new Result(new GatewayResult.Unknown(result.id()), Optional.empty()))
                        : Future.succeededFuture(new Result(result, Optional.empty())));
    }

    private Future<Result> withToken(GatewayResult result) {
        return nextRound().map(round -> new Result(result, Optional.of(new Token(self, round))));
    }

    /** The current round may have read the key before the operation. */
    private Future<Long> nextRound() {
        return records.currentRound().map(round -> round + 1);
    }

    private Future<Void> await(SiteId site, long round) {
        if (site.equals(self)) {
            return Future.succeededFuture();
        }
        return records.progress(site, self).compose(stored -> {
            if (stored.value().round() >= round) {
                return Future.succeededFuture();
            }
            LinkException.require(
                    scheduler.nowMillis() < deadline,
                    "this site lacks writes of the site " + site
                            + (plan.hasRemoved(site) ? ", which was removed" : ""));
            return scheduler.delay(pauseMillis).compose(elapsed -> await(site, round));
        });
    }
}
