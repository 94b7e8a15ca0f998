package io.trivet.simulation.site;

import io.trivet.core.Scheduler;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.link.LinkException;
import io.trivet.core.link.LinkSettings;
import io.trivet.core.link.SiteLinks;
import io.trivet.core.link.SiteRecords;
import io.trivet.core.link.SiteReport;
import io.trivet.core.sharing.ProposedPlan;
import io.trivet.core.sharing.SiteId;
import io.trivet.core.sharing.SiteOffer;
import io.trivet.core.sharing.SitePlan;
import io.trivet.simulation.model.ReplicaConvergence;
import io.trivet.simulation.model.SimCluster;
import io.trivet.simulation.model.SimGateway;
import io.trivet.simulation.model.SimNemesis;
import io.trivet.simulation.model.SimWorker;
import io.trivet.simulation.model.SimWorld;
import io.trivet.simulation.run.RunProfile;
import io.trivet.simulation.run.SeededRandom;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** A linked site: a simulated cluster with its own faults, whose gateways run the real {@link SiteLinks}. */
final class SimSite implements SimWorld.Site {
    static final int MAX_CLOCK_OFFSET = 400;

    private static final int ELECTION_CHECK_MILLIS = 100;
    private static final int PLAN_PAUSES = 5;

    private final SiteSimulation run;
    private final SiteId id;
    private final String identity;
    private final LinkSettings settings;
    private final SimCluster cluster;
    private final SimNemesis nemesis;
    private final ReplicaConvergence leaders;

    /** The newest plan that the operator has stored here. */
    private SitePlan plan = SitePlan.NONE;

    private boolean active;

    SimSite(SiteSimulation run, SiteId id, String identity, SeededRandom random, boolean replicated) {
        this.run = run;
        this.id = id;
        this.identity = identity;
        this.settings = new LinkSettings(
                random.between(30, 150),
                random.pick(List.of(1, 400, 100_000)),
                random.pick(List.of(1, 100_000)),
                random.pick(List.of(250, 100_000)),
                random.pick(List.of(2, 100, 100)),
                random.pick(List.of(500, 100_000)));
        this.cluster = new SimCluster(
                run.world().forSite(this, random.below(MAX_CLOCK_OFFSET)),
                random.fork(),
                RunProfile.ofSite(random, replicated));
        this.nemesis = new SimNemesis(cluster, random.fork());
        this.leaders = new ReplicaConvergence(cluster);
        cluster.trace().add(() -> cluster.profile() + " " + settings);
    }

    /** @param pullers how many gateways run the links at the same time */
    void start(int pullers) {
        cluster.start();
        cluster.gateways().stream()
                .limit(pullers)
                .forEach(gateway -> gateway.runOnEachStart(() -> startLinks(gateway)));
        electLeaders();
    }

    private void startLinks(SimGateway gateway) {
        SiteRecords records = new SiteRecords(gateway.gateway()::submit);
        SiteLinks links = new SiteLinks(
                records, new SimLinkTransport(run, this, gateway), gateway.time(), local(), settings, this::onFailure);
        Scheduler time = gateway.time();
        time.schedule(1, () -> followPlan(records, links, time));
    }

    private void followPlan(SiteRecords records, SiteLinks links, Scheduler time) {
        records.offer()
                .compose(stored -> links.follow(stored.value().plan(), SiteReport.NONE)
                        .onSuccess(followed ->
                                active |= stored.value().plan().siteOf(identity).isPresent()))
                .onFailure(this::onFailure)
                .onComplete(any ->
                        time.schedule(PLAN_PAUSES * settings.pauseMillis(), () -> followPlan(records, links, time)));
    }

    /** Every failure but a {@link LinkException} is a bug. */
    void onFailure(Throwable cause) {
        cluster.trace().add(() -> "a link step fails: " + cause.getMessage());
        if (cause.getClass().getName().startsWith("java.")) {
            run.report("internal error at " + this + ": " + cause + " at " + cause.getStackTrace()[0]);
        }
    }

    private void electLeaders() {
        cluster.time().schedule(ELECTION_CHECK_MILLIS, this::electLeaders);
        if (cluster.workers().stream()
                .flatMap(worker -> worker.process().stream())
                .anyMatch(process -> process.map().isPresent())) {
            leaders.electMissingLeaders();
        }
    }

    /** Whether the site would report its first plan as active. Users must not write shared keys before that. */
    boolean isActive() {
        return active;
    }

    boolean isReady() {
        return cluster.gateways().stream().allMatch(SimGateway::isReady);
    }

    /** The operator's command may fail, and is then repeated later. */
    void apply(SitePlan newest, SimGateway gateway) {
        if (plan.version() < newest.version() && gateway.isReady()) {
            gateway.time()
                    .deliver(() -> store(new SiteRecords(gateway.gateway()::submit), newest)
                            .onSuccess(stored -> {
                                cluster.trace().add(() -> "has stored " + newest);
                                if (newest.version() > plan.version()) {
                                    plan = newest;
                                }
                            }));
        }
    }

    private static Future<Void> store(SiteRecords records, SitePlan newest) {
        return records.offer()
                .compose(stored -> stored.value().plan().version() >= newest.version()
                        ? Future.succeededFuture()
                        : records.storeOffer(new SiteOffer(newest, ProposedPlan.NONE), stored.unchanged()));
    }

    /** A leader has learned that the row is chosen. */
    @Override
    public void onKnown(Bytes key, Row row) {
        run.rows().onKnown(this, key, row);
    }

    @Override
    public void onPurge(Bytes key, Row tombstone) {
        run.rows().onPurge(this, key, tombstone);
    }

    /** A purge needs all replicas, and the simulation may never replace a retired worker. */
    boolean canPurge() {
        return cluster.workers().stream().noneMatch(SimWorker::isRetired);
    }

    /** Returns empty if the key was purged or never written. */
    Optional<Row> chosenRow(Bytes key) {
        return cluster.gateways()
                .get(0)
                .map()
                .flatMap(map -> cluster.invariants().newestChosenRow(map.partitionOf(key.array()), key));
    }

    SiteId id() {
        return id;
    }

    String identity() {
        return identity;
    }

    SiteLinks.LocalSite local() {
        return new SiteLinks.LocalSite(identity, cluster.profile().shape().partitions());
    }

    SitePlan plan() {
        return plan;
    }

    @Override
    public LinkSettings settings() {
        return settings;
    }

    SimCluster cluster() {
        return cluster;
    }

    SimNemesis nemesis() {
        return nemesis;
    }

    @Override
    public String toString() {
        return id.toString();
    }
}
