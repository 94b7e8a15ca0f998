package io.trivet.simulation;

import io.trivet.bus.wire.RowCodec;
import io.trivet.cluster.ClusterMap;
import io.trivet.cluster.PartitionConfig;
import io.trivet.core.consensus.protocol.ConsensusListener;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.replica.InMemoryRows;
import io.trivet.core.consensus.replica.LaneReplicas;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.Row;
import io.trivet.simulation.world.NodeTime;
import io.trivet.simulation.world.StoreOptions;
import io.trivet.simulation.world.WallClock;
import io.vertx.core.Future;
import java.util.Optional;

/** A worker on a {@link Stage}: its rows, and the process over them that gets the messages. */
final class Actor {
    private final Stage stage;
    private final int number;
    private final FencedRows rows;
    private LaneReplicas replica;
    private boolean synced;
    private long operations;

    Actor(Stage stage, int number) {
        this.stage = stage;
        this.number = number;
        this.rows = new FencedRows(new InMemoryRows(0));
        this.replica = process();
    }

    private LaneReplicas process() {
        boolean asks = stage.mutant().storeOptions(StoreOptions.sound(1)).fenceOnConfirm();
        NodeTime time = new NodeTime(stage.time(), 0, WallClock.exact());
        ReplicaEnvironment host = new ReplicaEnvironment(
                number,
                stage.time().now() + 1,
                (to, request) -> stage.ask(number, to, request),
                time,
                () -> 0,
                stage.settings(),
                stage.mutant().rules(),
                new Noting());
        return LaneReplicas.open(
                        host,
                        rows.connect(asks, (write, done) -> stage.invariants().committed(number, write, done)),
                        RowCodec.PACKING,
                        p -> p >= 0)
                .result();
    }

    /** Another process takes the worker over; messages go on to the old one until {@link #switchOver}. */
    LaneReplicas startAnother() {
        return process();
    }

    void switchOver(LaneReplicas other) {
        replica = other;
    }

    LaneReplicas replica() {
        return replica;
    }

    void see(ClusterMap map) {
        replica.applyMap(map);
    }

    void lead() {
        replica.tryToLead(0);
    }

    Future<ReplicaResponse> answer(ReplicaRequest request) {
        return replica.handle(request);
    }

    void store(Row.Entry entry) {
        rows.force(entry);
    }

    boolean hasSynced() {
        return synced;
    }

    // ---------------------------------------------------------------- clients

    Future<OperationResponse> put(String key, String value) {
        return put(0, key, value);
    }

    Future<OperationResponse> put(int partition, String key, String value) {
        return perform(partition, key, new Operation.Action.Put(Bytes.utf8(value), "", Operation.Action.NO_TTL));
    }

    Future<OperationResponse> get(String key) {
        return perform(0, key, new Operation.Action.Get());
    }

    private Future<OperationResponse> perform(int partition, String key, Operation.Action action) {
        OperationId id = OperationId.of(WallClock.START + stage.time().now(), number, ++operations);
        Operation operation =
                new Operation(id, Bytes.utf8(key), action, Precondition.NONE, 0, number, OperationId.NONE);
        return replica.execute(new OperationRequest(partition, operation, false, false, Long.MAX_VALUE, 0));
    }

    /** What a read found, if it was answered: the value, or "absent". */
    static Optional<String> seen(Future<OperationResponse> read) {
        if (!read.succeeded() || !(read.result().outcome() instanceof OperationOutcome.Found found)) {
            return Optional.empty();
        }
        Optional<Row> row = found.row();
        return Optional.of(row.map(r ->
                        ((KeyState.Content.Value) r.state().content()).bytes().text())
                .orElse("absent"));
    }

    static boolean isDone(Future<OperationResponse> write) {
        return write.succeeded() && write.result().outcome() instanceof OperationOutcome.Done;
    }

    private final class Noting implements ConsensusListener {
        @Override
        public void onSynced(int partition, Ballot ballot) {
            synced = true;
        }

        @Override
        public void onElected(int partition, Ballot ballot, PartitionConfig config) {
            stage.invariants().leads(partition, ballot, config);
        }
    }
}
