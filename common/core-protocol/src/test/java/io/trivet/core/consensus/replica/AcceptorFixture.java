package io.trivet.core.consensus.replica;

import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaStorage.AcceptorState;
import io.trivet.core.consensus.replica.ConsensusFixtures.DelayedStorage;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.TestRows;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** The acceptor and storage of worker {@link #SELF} in partition {@link #P}. */
final class AcceptorFixture {
    static final int P = 5;
    static final int SELF = 1;
    static final long SESSION = 77;
    static final long OTHER_SESSION = 88;

    /** Configs in which the worker is a voter, is joining, and has been removed. */
    static final PartitionConfig VOTER = PartitionConfig.of(1, WorkerSet.of(1, 2, 3));

    static final PartitionConfig JOINING = new PartitionConfig(2, WorkerSet.of(2, 3, 4), WorkerSet.of(1, 2, 3));
    static final PartitionConfig REMOVED = PartitionConfig.of(3, WorkerSet.of(2, 3, 4));

    private final InMemoryRows rows = new InMemoryRows(0);
    private final DelayedStorage store = new DelayedStorage(new InMemoryStorage(rows));
    private Acceptor acceptor = new Acceptor(P, SELF, AcceptorState.INITIAL);

    Acceptor acceptor() {
        return acceptor;
    }

    DelayedStorage store() {
        return store;
    }

    AcceptorState durable() {
        return rows.acceptorState(P);
    }

    Optional<Row> stored(String key) {
        return rows.row(P, Bytes.utf8(key));
    }

    /** Loses everything that is not durable. */
    void restart() {
        acceptor = new Acceptor(P, SELF, durable());
    }

    void applyConfig(PartitionConfig config) {
        acceptor.applyConfig(config).ifPresent(store::commit);
    }

    Future<ReplicaResponse> send(ReplicaRequest<?> request) {
        return acceptor.decide(request).execute(store);
    }

    ReplicaResponse call(ReplicaRequest<?> request) {
        return send(request).result();
    }

    ReplicaResponse prepare(Ballot ballot, long session, PartitionConfig config) {
        return call(new ReplicaRequest.Prepare(P, ballot, session, config));
    }

    ReplicaResponse prepare(Ballot ballot, PartitionConfig config) {
        return prepare(ballot, SESSION, config);
    }

    ReplicaResponse accept(Ballot ballot, Row.Entry... entries) {
        return call(new ReplicaRequest.Accept(P, ballot, List.of(entries)));
    }

    static Row.Entry entry(String key, Ballot ballot, String value) {
        return new Row.Entry(Bytes.utf8(key), TestRows.value(new RowStamp(ballot, 1), value));
    }

    static ReplicaRequest<?> read(Ballot ballot, String key) {
        return new ReplicaRequest.Read(P, ballot, List.of(Bytes.utf8(key)));
    }

    static ReplicaRequest<?> purge(Ballot ballot, String key, RowStamp stamp) {
        return new ReplicaRequest.Purge(P, ballot, Bytes.utf8(key), stamp);
    }

    static ReplicaResponse refused(Ballot promised) {
        return new ReplicaResponse.Refused(promised);
    }

    static ReplicaResponse accepted(Boolean... stored) {
        return new ReplicaResponse.Accepted(List.of(stored));
    }

    static ReplicaResponse wrongEpoch(PartitionConfig newest) {
        return new ReplicaResponse.WrongEpoch(Optional.of(newest));
    }
}
