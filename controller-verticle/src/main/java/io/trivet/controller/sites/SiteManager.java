package io.trivet.controller.sites;

import io.trivet.core.Scheduler;
import io.trivet.core.link.LinkSettings;
import io.trivet.core.link.SiteLinks;
import io.trivet.core.link.SiteRecords;
import io.trivet.core.link.SiteReport;
import io.trivet.core.sharing.PlanAgreement;
import io.trivet.core.sharing.ProposedPlan;
import io.trivet.core.sharing.SiteOffer;
import io.trivet.core.sharing.SitePlan;
import io.trivet.http.backend.Backend;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.scheduler.NodeLoop;
import io.trivet.server.GatewayServer;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Agrees on the plan with the other sites, runs its links and reports their state. All progress is stored in the
 * cluster, so another controller can take over at any time, and two may overlap.
 */
public final class SiteManager {
    private static final Logger LOG = LoggerFactory.getLogger(SiteManager.class);
    private static final long TICK_MILLIS = 1_000;

    private final Scheduler scheduler;
    private final ClusterInfo cluster;
    private final BooleanSupplier isActive;
    private final SiteRecords records;
    private final SiteConnections connections;
    private final SiteMonitor monitor;

    private Optional<SiteLinks> links = Optional.empty();
    private SiteOffer offer = SiteOffer.NONE;
    private Optional<String> obstacle = Optional.empty();
    private Future<?> agreement = Future.succeededFuture();

    public SiteManager(
            Vertx vertx, NodeLoop scheduler, GatewayServer server, SiteSettings settings, BooleanSupplier isActive) {
        Backend backend = server.mainLoop().backend();
        this.scheduler = scheduler;
        this.cluster = backend.cluster();
        this.isActive = isActive;
        this.records = new SiteRecords(
                server.node().openGateway(scheduler, server.node().endpoint())::submit);
        this.connections =
                new SiteConnections(new SiteHttpClient(vertx, settings), backend.linkRequests(), server.metrics());
        this.monitor = new SiteMonitor(server.metrics());
    }

    /** Runs for as long as the scheduler does. */
    public void start() {
        scheduler.schedule(TICK_MILLIS, () -> tick().onFailure(SiteManager::log).onComplete(any -> start()));
    }

    private Future<Void> tick() {
        Optional<SiteLinks.LocalSite> site =
                cluster.map().filter(any -> isActive.getAsBoolean()).map(SiteLinks.LocalSite::of);
        if (!site.equals(links.map(SiteLinks::site))) {
            links.ifPresent(SiteLinks::stop);
            links = site.map(local ->
                    new SiteLinks(records, connections, scheduler, local, LinkSettings.DEFAULTS, SiteManager::log));
            monitor.show(SiteOffer.NONE, SiteReport.NONE);
        }
        return links.map(running -> records.offer()
                        .compose(stored -> maintain(running, stored))
                        .andThen(any -> monitor.show(offer, running.report(obstacle))))
                .orElseGet(Future::succeededFuture);
    }

    private Future<Void> maintain(SiteLinks running, SiteRecords.Stored<SiteOffer> stored) {
        offer = stored.value();
        if (offer.equals(SiteOffer.NONE)) {
            return Future.succeededFuture();
        }
        connections.useUrlsOf(offer.proposal());
        return records.report().compose(previous -> {
            if (offer.plan().isEmpty() && previous.confirms(offer)) {
                // The site has left.
                offer = SiteOffer.NONE;
                return Future.succeededFuture();
            }
            agreeIfNeeded(running.site(), stored, previous);
            return running.follow(offer.plan(), previous)
                    .map(installed -> obstacle)
                    .otherwise(cause ->
                            Optional.of("A partition of this site has not stored the plan: " + cause.getMessage()))
                    .compose(reason -> records.storeReport(running.report(reason)));
        });
    }

    /** Does not wait, because an unreachable site must not delay the reports. */
    private void agreeIfNeeded(SiteLinks.LocalSite site, SiteRecords.Stored<SiteOffer> own, SiteReport report) {
        // A link also fails if its site has joined again, or has the next plan already.
        boolean linksWork =
                report.links().stream().allMatch(link -> link.error().isEmpty());
        if (!offer.proposal().cluster().equals(site.cluster())) {
            obstacle = Optional.of("This cluster was recovered, so it may have lost writes. Run 'trivet sites leave',"
                    + " delete the shared keys here, and apply the plan again.");
        } else if (report.confirms(offer) && linksWork) {
            obstacle = Optional.empty();
        } else if (agreement.isComplete()) {
            agreement = agree(own.value())
                    .compose(plan -> plan.equals(own.value().plan())
                            ? Future.succeededFuture()
                            : records.storeOffer(new SiteOffer(plan, own.value().proposal()), own.unchanged()))
                    .andThen(result -> obstacle = Optional.ofNullable(result.cause())
                            .map(Throwable::getMessage)
                            .map(SiteHttpClient::shorten));
        }
    }

    private Future<SitePlan> agree(SiteOffer own) {
        ProposedPlan wanted = own.proposal();
        SortedMap<String, SiteOffer> offers = new TreeMap<>(Map.of(wanted.self(), own));
        return Future.join(wanted.urls().keySet().stream()
                        .filter(site -> !site.equals(wanted.self()))
                        .map(site -> connections.offer(site).map(theirs -> offers.put(site, theirs)))
                        .toList())
                .map(all -> PlanAgreement.agree(wanted, offers))
                .recover(cause -> PlanAgreement.adopt(own, offers.values())
                        .or(() -> PlanAgreement.yieldHomes(own, offers.values()))
                        .map(Future::succeededFuture)
                        .orElseGet(() -> Future.failedFuture(cause)));
    }

    /** Every step is repeated. The report shows a failure that lasts. */
    private static void log(Throwable cause) {
        LOG.debug("A step of the linked sites has failed", cause);
    }
}
