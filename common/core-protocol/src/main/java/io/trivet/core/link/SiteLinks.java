package io.trivet.core.link;

import io.trivet.core.FutureSequence;
import io.trivet.core.Scheduler;
import io.trivet.core.sites.SiteId;
import io.trivet.core.sites.SitePlan;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Follows the site's stored plan: installs it in all partitions, and keeps one {@link SiteLink} to each other site. */
public final class SiteLinks {
    /** The plan rarely changes, so it is read less often than the links run. */
    private static final int PLAN_PAUSES = 5;

    private final SiteRecords records;
    private final LinkTransport transport;
    private final Scheduler scheduler;
    private final LocalSite site;
    private final LinkSettings settings;
    private final Consumer<Throwable> onFailure;

    private SitePlan running = SitePlan.NONE;

    /** @param cluster the identity by which a plan names this cluster */
    public record LocalSite(String cluster, int partitions) {}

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

    /** Runs for as long as the scheduler does. */
    public void start() {
        records.plan()
                .compose(plan -> plan.equals(running) ? Future.succeededFuture() : switchTo(plan))
                .onFailure(onFailure::accept)
                .onComplete(any -> scheduler.schedule(PLAN_PAUSES * settings.pauseMillis(), this::start));
    }

    private Future<Void> switchTo(SitePlan plan) {
        SiteId self =
                plan.siteOf(site.cluster).orElseThrow(() -> new LinkException("the plan does not name this cluster"));
        List<Integer> all = IntStream.range(0, site.partitions).boxed().toList();
        return FutureSequence.forEachInBatches(
                        all,
                        partition -> transport
                                .send(new FeedRequest.Install(partition, plan, self))
                                .mapEmpty())
                .onSuccess(installed -> {
                    running = plan;
                    plan.sitesBesides(self)
                            .forEach(source ->
                                    run(plan, new SiteLink(records, transport, plan, self, source, site.partitions)));
                });
    }

    private void run(SitePlan plan, SiteLink link) {
        if (plan.version() == running.version()) {
            link.pull()
                    .onFailure(onFailure::accept)
                    .otherwise(false)
                    .onSuccess(more -> scheduler.schedule(more ? 1 : settings.pauseMillis(), () -> run(plan, link)));
        }
    }
}
