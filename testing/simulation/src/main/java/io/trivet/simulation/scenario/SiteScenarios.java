package io.trivet.simulation.scenario;

import static io.trivet.simulation.scenario.ScriptedCluster.A;
import static io.trivet.simulation.scenario.ScriptedCluster.B;
import static io.trivet.simulation.scenario.ScriptedCluster.C;
import static io.trivet.simulation.scenario.ScriptedCluster.D;
import static io.trivet.simulation.scenario.ScriptedCluster.E;

import io.trivet.core.consensus.protocol.KeySelection;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.StepReply;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Intent;
import io.trivet.core.data.Operation;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.TransactionStep;
import io.trivet.core.link.LinkRequest;
import io.trivet.core.link.LinkRequestHandler;
import io.trivet.core.link.LinkSettings;
import io.trivet.core.link.PullCursor;
import io.trivet.core.link.PullPage;
import io.trivet.core.sharing.PartitionSharing;
import io.trivet.core.sharing.PulledRow;
import io.trivet.core.sharing.SharedRow;
import io.trivet.core.sharing.SiteId;
import io.trivet.core.sharing.SitePlan;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.Map;
import java.util.Optional;

/** Schedules within one linked site, which is the home of the key. The script plays the links and the other site. */
final class SiteScenarios {
    private static final Bytes KEY = Bytes.utf8("k");
    private static final Map<String, String> CLUSTERS = Map.of("here", "1", "there", "2");
    private static final SitePlan PLAN = SitePlan.NONE.next(CLUSTERS, Map.of("k", Optional.of("here")));
    private static final SiteId HERE = new SiteId("here", 1);
    private static final SiteId THERE = new SiteId("there", 1);
    static final LinkSettings SETTINGS = new LinkSettings(100, 1_000, 1_000, 1_000, 100, 100_000);

    private final ScriptedCluster cluster = new ScriptedCluster();
    private final ScriptedWorker leader = cluster.worker(A);
    private final LinkRequestHandler linkRequests =
            new LinkRequestHandler(() -> Optional.of(leader.replica()), SETTINGS);

    private SiteScenarios() {
        cluster.lead(A);
        send(new LinkRequest.Install(0, PLAN, HERE));
        acknowledge(read(PLAN).result().cursor().since(), 1);
    }

    /** A is cut off and replaced. Its page would complete a round that lacks the new leader's write. */
    static Optional<String> replacedLeader() {
        SiteScenarios site = new SiteScenarios();
        PullCursor afterScan = site.read(PLAN).result().cursor();
        site.cluster.drop(ScriptedCluster.isolate(A));
        site.cluster.lead(B);
        Future<OperationResponse> written = site.cluster.worker(B).put("k", "v");
        site.cluster.run(50);
        return checkPage(ScriptedWorker.isDone(written), site.send(new LinkRequest.Read(0, PLAN.hash(), afterScan)));
    }

    /** Only among five voters can both a leader and its witness lack a chosen row. */
    private static SiteScenarios withFiveVoters() {
        SiteScenarios site = new SiteScenarios();
        site.cluster.change(site.cluster.config().beginChange(WorkerSet.of(A, B, C, D, E)), A, A, B, C, D, E);
        site.cluster.change(site.cluster.config().completeChange(), A, A, B, C, D, E);
        return site;
    }

    /** The disk of the leader has lost a row that is not cached. */
    static Optional<String> damagedLeader() {
        SiteScenarios site = new SiteScenarios();
        Future<OperationResponse> written = site.leader.put("k", "v");
        site.cluster.run(1_000);
        site.leader.restart();
        site.cluster.lead(A);
        site.leader.damageWhileRunning("k", Optional.empty());
        return checkPage(ScriptedWorker.isDone(written), site.read(PLAN));
    }

    /** B and C have missed a write, and then B leads. Its scan sees only their databases. */
    static Optional<String> unverifiedLeader() {
        SiteScenarios site = withFiveVoters();
        site.cluster.drop(ScriptedCluster.isolate(B).or(ScriptedCluster.isolate(C)));
        Future<OperationResponse> written = site.leader.put("k", "v");
        site.cluster.run(50);
        site.cluster.drop(ScriptedCluster.isolate(A));
        site.cluster.hold(message -> message.request() instanceof ReplicaRequest.ListKeys list
                && list.selection() instanceof KeySelection.Unsettled);
        site.cluster.lead(B);
        Future<PullPage> page = new LinkRequestHandler(
                        () -> Optional.of(site.cluster.worker(B).replica()), SETTINGS)
                .handle(new LinkRequest.Read(0, PLAN.hash(), PullCursor.START));
        site.cluster.run(30);
        return checkPage(ScriptedWorker.isDone(written), page);
    }

    /** Three replicas have chosen a row that the databases of the leader and its witness lack. */
    static Optional<String> rowOnlyInCache() {
        SiteScenarios site = withFiveVoters();
        site.cluster.drop(message -> message.to() == B && acceptsKey(message.request()));
        site.cluster.dropOwn(SiteScenarios::acceptsKey);
        Future<OperationResponse> written = site.leader.put("k", "v");
        site.cluster.run(10);
        return checkPage(ScriptedWorker.isDone(written), site.read(PLAN));
    }

    /** The home moves away while its last write is in flight. The new home would begin without that write. */
    static Optional<String> writeUnderPreviousPlan() {
        SiteScenarios site = new SiteScenarios();
        SitePlan moved = PLAN.next(CLUSTERS, Map.of("k", Optional.of("there")));
        site.cluster.dropOwn(SiteScenarios::acceptsKey);
        site.cluster.hold(message -> acceptsKey(message.request()));
        Future<OperationResponse> written = site.leader.put("k", "v");
        site.send(new LinkRequest.Install(0, moved, HERE));
        Future<PullPage> page = site.read(moved);
        site.cluster.dropOwn(request -> false);
        site.cluster.release();
        return checkPage(ScriptedWorker.isDone(written), page);
    }

    /** A transaction has committed at its anchor, but this key still has the intent when the round begins. */
    static Optional<String> committedIntent() {
        SiteScenarios site = new SiteScenarios();
        Intent.Name anchor = new Intent.Name(Bytes.utf8("anchor"), RowStamp.NONE);
        Operation.Action put = new Operation.Action.Put(Bytes.utf8("v"), "", Operation.Action.NO_TTL);
        OperationOutcome claimed = site.execute(new TransactionStep.WriteIntent(
                1, 10_000, Optional.of(anchor), Optional.of(put), TransactionStep.Query.NOTHING));
        Future<PullPage> page = site.read(PLAN);
        site.execute(new TransactionStep.Resolve(((StepReply.Observed) claimed).intent(), true));
        return checkPage(true, page);
    }

    /** A frozen node holds a page with the key's old value, and merges it after the tombstone is purged. */
    static Optional<String> latePage(boolean afterNewPlan) {
        SiteScenarios site = new SiteScenarios();
        site.leader.put("k", "v");
        site.cluster.run(50);
        SharedRow echo = site.read(PLAN).result().rows().get(KEY);
        site.execute(new Operation.Action.Delete());
        site.cluster.run(site.cluster.settings().times().retention().purgeGraceMillis() + 1_000);
        site.acknowledge(site.read(PLAN).result().cursor().since(), 3);
        site.cluster.run(1_000);
        if (afterNewPlan) {
            site.send(new LinkRequest.Install(0, PLAN.next(CLUSTERS, Map.of("k", Optional.of("here"))), HERE));
        }
        site.execute(new PulledRow(PLAN.hash(), THERE, 2, echo).toAction());
        OperationOutcome.Found found = (OperationOutcome.Found) site.execute(new Operation.Action.Get());
        return found.row().map(row -> "a purged value came back");
    }

    private static Optional<String> checkPage(boolean written, Future<PullPage> page) {
        boolean complete = page.succeeded() && page.result().complete();
        return written && complete && !page.result().rows().containsKey(KEY)
                ? Optional.of("a complete page lacks an acknowledged write")
                : Optional.empty();
    }

    private static boolean acceptsKey(ReplicaRequest<?> request) {
        return request instanceof ReplicaRequest.Accept accept
                && accept.entries().stream().anyMatch(entry -> entry.key().equals(KEY));
    }

    private void acknowledge(Ballot ballot, long round) {
        send(new LinkRequest.Acknowledge(0, PLAN.hash(), THERE, new PartitionSharing.Receipt(ballot, round)));
    }

    private Future<PullPage> read(SitePlan plan) {
        return send(new LinkRequest.Read(0, plan.hash(), PullCursor.START));
    }

    private Future<PullPage> send(LinkRequest request) {
        Future<PullPage> response = linkRequests.handle(request);
        cluster.run(30);
        return response;
    }

    private OperationOutcome execute(Operation.Action action) {
        Future<OperationResponse> response = leader.execute(0, "k", action);
        cluster.run(30);
        return response.result().outcome();
    }
}
