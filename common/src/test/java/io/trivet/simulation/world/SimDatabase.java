package io.trivet.simulation.world;

import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.consensus.replica.InMemoryRows;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.data.Row;
import java.util.Arrays;
import java.util.UUID;
import java.util.function.BiConsumer;

/** The database of one simulated worker: all that survives its processes. */
public final class SimDatabase {
    private final VirtualTime time;
    private InMemoryRows rows = new InMemoryRows(0);
    private long[] fences = new long[1];
    private SimNodeRow node;
    private long stalledUntil;
    private long refusesUntil;
    private int generation;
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

    /** What its worker tells others of it. */
    public DatabaseLineage lineage(long nonce) {
        return new DatabaseLineage(node.identity, node.incarnation, nonce, 0, node.commits);
    }

    /** Is told of every write at the moment at which it takes effect. */
    public void onCommit(BiConsumer<ReplicaStorage.Write, ReplicaStorage.CommitResult> listener) {
        onCommit = listener;
    }

    ReplicaStorage.CommitResult commit(ReplicaStorage.Write write) {
        ReplicaStorage.CommitResult committed = rows.apply(write);
        node.commits++;
        onCommit.accept(write, committed);
        return committed;
    }

    /** A mutant's commit: what is newer than a row of the write goes first. */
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

    /** PostgreSQL is paused: nothing fails, it hangs, and then goes on in order. */
    public void stall(long millis) {
        stalledUntil = Math.max(stalledUntil, time.now() + millis);
    }

    /** Whatever ailed it is over; what hangs in a connection still hangs. */
    public void heal() {
        stalledUntil = time.now();
        refusesUntil = time.now();
    }

    /** PostgreSQL is restarted: what has not committed never will, and nobody can connect for a while. */
    public void restart(long millis) {
        generation++;
        refusesUntil = Math.max(refusesUntil, time.now() + millis);
    }

    /** A backup, or a copy for those who check invariants. */
    public Snapshot snapshot() {
        return new Snapshot(rows.copy(), fences.clone(), node.copy());
    }

    /** The backup takes the place of what was there. No connection survives that. */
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

    /** Connections made in another era are gone. */
    int generation() {
        return generation;
    }

    /** All that is durable, at one moment. Not to be changed. */
    public record Snapshot(InMemoryRows rows, long[] fences, SimNodeRow node) {}
}
