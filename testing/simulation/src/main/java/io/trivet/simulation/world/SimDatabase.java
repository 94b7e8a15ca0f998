package io.trivet.simulation.world;

import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.consensus.replica.InMemoryRows;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.data.Row;
import io.trivet.fixture.VirtualTime;
import java.util.Arrays;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;

/** Holds the durable state of one simulated worker. */
public final class SimDatabase {
    private final VirtualTime time;
    private InMemoryRows rows = new InMemoryRows(0);
    private long[] fences = new long[1];
    private SimNodeRow node;
    private long stalledUntil;
    private long refusesUntil;
    private int generation;
    private IntConsumer onSettle = partition -> {};
    private BiConsumer<ReplicaStorage.Write, ReplicaStorage.CommitResult> onCommit = (write, committed) -> {};

    public SimDatabase(VirtualTime time, UUID identity) {
        this.time = time;
        this.node = new SimNodeRow(identity);
    }

    public InMemoryRows rows() {
        return rows;
    }

    public SimNodeRow node() {
        return node;
    }

    public DatabaseLineage lineage(long nonce) {
        return new DatabaseLineage(node.identity, node.incarnation, nonce, node.commits);
    }

    /** Sets a listener that is called at the moment each write takes effect. */
    public void onCommit(BiConsumer<ReplicaStorage.Write, ReplicaStorage.CommitResult> listener) {
        onCommit = listener;
    }

    ReplicaStorage.CommitResult commit(ReplicaStorage.Write write) {
        ReplicaStorage.CommitResult committed = rows.apply(write);
        node.commits++;
        onCommit.accept(write, committed);
        return committed;
    }

    /** Sets a listener that gets the partition whenever rows have been settled. */
    public void onSettle(IntConsumer listener) {
        onSettle = listener;
    }

    long settle(int partition, long position) {
        long next = rows.settle(partition, position);
        onSettle.accept(partition);
        return next;
    }

    /** Commits like a faulty store that replaces even newer rows. */
    ReplicaStorage.CommitResult overwrite(ReplicaStorage.Write write) {
        for (Row.Entry entry : write.rows()) {
            rows.row(write.partition(), entry.key())
                    .filter(stored -> stored.stamp().isAbove(entry.row().stamp()))
                    .ifPresent(newer ->
                            rows.apply(ReplicaStorage.Write.removal(write.partition(), entry.key(), newer.stamp())));
        }
        return commit(write);
    }

    public long fence(int lane) {
        return lane < fences.length ? fences[lane] : 0;
    }

    public long raiseFence(int lane) {
        if (lane >= fences.length) {
            fences = Arrays.copyOf(fences, lane + 1);
        }
        return ++fences[lane];
    }

    /** Pauses the database. Statements wait, and then continue in order. */
    public void stall(long millis) {
        stalledUntil = Math.max(stalledUntil, time.now() + millis);
    }

    /** Ends a stall or restart. Statements that are already delayed stay delayed. */
    public void heal() {
        stalledUntil = time.now();
        refusesUntil = time.now();
    }

    /** Aborts all uncommitted statements, and refuses connections for the given time. */
    public void restart(long millis) {
        generation++;
        refusesUntil = Math.max(refusesUntil, time.now() + millis);
    }

    public Snapshot snapshot() {
        return new Snapshot(rows.copy(), fences.clone(), node.copy());
    }

    /** Replaces all state with the backup, and breaks all connections. */
    public void restore(Snapshot backup) {
        generation++;
        rows = backup.rows.copy();
        fences = backup.fences.clone();
        node = backup.node.copy();
    }

    VirtualTime time() {
        return time;
    }

    long stalledUntil() {
        return stalledUntil;
    }

    boolean refusesConnections() {
        return refusesUntil > time.now();
    }

    /** A connection is broken if it was opened in an earlier generation. */
    int generation() {
        return generation;
    }

    /** A backup of all durable state. Do not modify it. */
    public record Snapshot(InMemoryRows rows, long[] fences, SimNodeRow node) {}
}
