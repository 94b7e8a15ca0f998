package io.trivet.simulation.site;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.protocol.ConsensusListener;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.PartitionMetadata;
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
import io.trivet.simulation.node.NodeCluster;
import io.trivet.simulation.node.NodeNemesis;
import io.trivet.simulation.node.RandomController;
import io.trivet.simulation.node.SimNode;
import io.trivet.simulation.run.RunProfile;
import io.trivet.simulation.run.SeededRandom;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A linked site: a simulated cluster with its own faults, whose gateways run the real {@link SiteLinks}. */
final class SimSite implements ConsensusListener {
    static final int MAX_CLOCK_OFFSET = 400;

    private static final int PLAN_PAUSES = 5;

    private final SiteSimulation run;
    private final SeededRandom random;
    private final SiteId id;
    private final String identity;
    private final LinkSettings settings;
    private final NodeCluster cluster;
    private final NodeNemesis nemesis;
    private final Optional<RandomController> controller;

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
        this.random = random;
        this.cluster = new NodeCluster(
                run.time(),
                run.trace().named(toString()),
                run.counters(),
                random.fork(),
                RunProfile.ofSite(random, replicated));
        this.nemesis = new NodeNemesis(cluster, random.fork());
        this.controller = Optional.of(new RandomController(cluster, random.fork()))
                .filter(any -> !cluster.profile().hasRealControllers());
    }

    /** @param pullers how many gateways run the links at the same time */
    void start(int pullers) {
        cluster.trace().add(settings::toString);
        cluster.actAsSite(settings, this);
        cluster.setClockError(random.below(MAX_CLOCK_OFFSET));
        cluster.start();
        controller.ifPresent(RandomController::start);
        cluster.gateways().stream()
                .limit(pullers)
                .forEach(gateway -> gateway.runOnEachStart(() -> startLinks(gateway)));
    }

    void startFaults() {
        nemesis.backUp();
        nemesis.start();
        controller.ifPresent(RandomController::keepChangingReplicas);
    }

    void stopFaults() {
        nemesis.stop();
    }

    private void startLinks(SimNode gateway) {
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

    /** Faults cause a {@link LinkException}, a failed call or a timeout, so only Java's own exceptions are bugs. */
    void onFailure(Throwable cause) {
        cluster.trace().add(() -> "a link step fails: " + cause.getMessage());
        if (cause.getClass().getName().startsWith("java.")) {
            run.report("internal error at " + this + ": " + cause + " at " + cause.getStackTrace()[0]);
        }
    }

    /** Whether all partitions follow a plan. Before that, the keys of this site are not shared. */
    boolean isLinked() {
        return cluster.areGatewaysReady()
                && IntStream.range(0, cluster.profile().shape().partitions())
                        .mapToObj(partition -> cluster.invariants().newestChosenRow(partition, PartitionMetadata.KEY))
                        .noneMatch(metadata ->
                                PartitionMetadata.of(metadata).sites().isEmpty());
    }

    /** Whether the site would report its first plan as active. Users must not write shared keys before that. */
    boolean isActive() {
        return active;
    }

    /** The operator's command may fail, and is then repeated later. */
    void apply(SitePlan newest, SimNode gateway) {
        if (plan.version() < newest.version() && gateway.canRoute()) {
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

    @Override
    public void onViolation(String facts) {
        // The cluster's own listener reports it.
    }

    @Override
    public void onLearned(int partition, Ballot ballot, Bytes key, Optional<Row> row) {
        row.ifPresent(known -> run.rows().onKnown(this, key, known));
    }

    @Override
    public void onPurge(int partition, Ballot ballot, Bytes key, Row tombstone) {
        run.rows().onPurge(this, key, tombstone);
    }

    /** A purge needs all replicas, and the simulation may never replace a lost worker. */
    boolean canPurge() {
        return !cluster.hasLostWorker();
    }

    SimNode pickGateway() {
        return cluster.pickGateway(random);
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

    LinkSettings settings() {
        return settings;
    }

    NodeCluster cluster() {
        return cluster;
    }

    @Override
    public String toString() {
        return id.toString();
    }
}
