package io.trivet.core.link;

import io.trivet.core.FutureSequence;
import io.trivet.core.Scheduler;
import io.trivet.core.sharing.ProposedPlan;
import io.trivet.core.sharing.SiteId;
import io.trivet.core.sharing.SitePlan;
import io.trivet.core.topology.ClusterMap;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Installs the site's plan in all partitions, and keeps one {@link SiteLink} to each other site. */
public final class SiteLinks {

    private final SiteRecords records;
    private final LinkTransport transport;
    private final Scheduler scheduler;
    private final LocalSite site;
    private final LinkSettings settings;
    private final Consumer<Throwable> onFailure;
    private final Map<SiteId, LinkHealth> links = new TreeMap<>();

    private SitePlan running = SitePlan.NONE;

    /** @param cluster the identity by which a plan names this cluster */
    public record LocalSite(String cluster, int partitions) {
        public static LocalSite of(ClusterMap map) {
            return new LocalSite(ProposedPlan.identityOf(map), map.partitions().size());
        }
    }

    /** @param onFailure gets the cause of each failed step. The step is repeated after a pause. */
    public SiteLinks(
            SiteRecords records,
            LinkTransport transport,
            Scheduler scheduler,
            LocalSite site,
            LinkSettings settings,
            Consumer<Throwable> onFailure) {
        this.records = records;
        this.transport = transport;
        this.scheduler = scheduler;
        this.site = site;
        this.settings = settings;
        this.onFailure = onFailure;
    }

    /**
     * Changes to this plan, if it names this cluster. You can repeat this at any time, but not concurrently.
     *
     * @param previous the last report of this site, from which the links take over their lag
     */
    public Future<Void> follow(SitePlan plan, SiteReport previous) {
        if (plan.equals(running) || plan.siteOf(site.cluster).isEmpty()) {
            return Future.succeededFuture();
        }
        SiteId self = plan.siteOf(site.cluster).orElseThrow();
        // After a change of the controller, one unavailable partition must not stop all links.
        int missing = previous.planVersion() == plan.version() ? 0 : site.partitions;
        List<Integer> all = IntStream.range(0, missing).boxed().toList();
        return FutureSequence.forEachInBatches(
                        all,
                        partition -> transport
                                .send(new LinkRequest.Install(partition, plan, self))
                                .mapEmpty())
                .onSuccess(installed -> {
                    running = plan;
                    links.clear();
                    plan.sitesBesides(self).forEach(source -> start(self, source, previous));
                });
    }

    private void start(SiteId self, SiteId source, SiteReport previous) {
        LinkHealth health = new LinkHealth(
                previous.link(source).map(SiteReport.Link::completeAt).orElseGet(scheduler::wallClockMillis));
        links.put(source, health);
        run(new SiteLink(records, transport, running, self, source, site.partitions, health), health);
    }

    private void run(SiteLink link, LinkHealth health) {
        if (links.containsValue(health)) {
            link.pull(scheduler.wallClockMillis())
                    .onFailure(onFailure::accept)
                    .andThen(health::onPulled)
                    .otherwise(false)
                    .onSuccess(more -> scheduler.schedule(
                            more ? 1 : health.pauses() * settings.pauseMillis(), () -> run(link, health)));
        }
    }

    /** Starts no further pulls, until the next call of {@link #follow}. */
    public void stop() {
        running = SitePlan.NONE;
        links.clear();
    }

    public LocalSite site() {
        return site;
    }

    public SiteReport report(Optional<String> obstacle) {
        long now = scheduler.wallClockMillis();
        return new SiteReport(
                now,
                running.version(),
                obstacle,
                links.entrySet().stream()
                        .map(link -> link.getValue().report(link.getKey(), now))
                        .toList());
    }
}
