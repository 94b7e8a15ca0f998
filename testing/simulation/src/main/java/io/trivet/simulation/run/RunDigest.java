package io.trivet.simulation.run;

import io.trivet.api.impl.KeyHash;
import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.data.ByteWriter;
import io.trivet.core.data.RowDigest;
import io.trivet.core.routing.GatewayResult;
import io.trivet.core.watch.Change;
import io.trivet.fixture.VirtualTime;
import java.util.function.Consumer;

/**
 * Hashes the messages, commits and client results of one run into 64 bits. Only times, addresses and stored bytes
 * count, so renaming a class or rewording a message leaves the digest unchanged.
 */
public final class RunDigest {
    private enum Event {
        COMMIT,
        CLIENT_RESULT,
        WATCH_CHANGE,
        WATCH_CURSOR,
        END,
        MESSAGE
    }

    private final VirtualTime time;
    private boolean enabled;
    private long hash;

    public RunDigest(VirtualTime time) {
        this.time = time;
    }

    /** Hashing is off by default, because it slows a run down. */
    public void enable() {
        enabled = true;
    }

    public void addCommit(int worker, ReplicaStorage.Write write, ReplicaStorage.CommitResult committed) {
        add(Event.COMMIT, worker, write.partition(), out -> {
            out.writeBoolean(write.clearRows());
            write.acceptorState().ifPresent(state -> out.writeBallot(state.promised()));
            write.rows().forEach(entry -> out.writeFixed(RowDigest.of(entry.key(), entry.row(), 0)));
            write.removal().ifPresent(removal -> out.writeStamp(removal.stamp()));
            committed.rows().forEach(row -> out.writeByte(row.ordinal()));
        });
    }

    public void addClientResult(int operation, GatewayResult result) {
        add(Event.CLIENT_RESULT, operation, 0, out -> {
            out.writeOperationId(result.id());
            out.writeBoolean(result instanceof GatewayResult.Done);
            out.writeBoolean(result instanceof GatewayResult.Found);
            out.writeBoolean(result instanceof GatewayResult.Unknown);
            if (result instanceof GatewayResult.NotApplied failed) {
                out.writeByte(failed.reason().ordinal());
            }
        });
    }

    public void addWatchChange(int watcher, Change change) {
        add(Event.WATCH_CHANGE, watcher, 0, out -> {
            out.writeBytes(change.key());
            out.writeStamp(change.stamp());
        });
    }

    public void addWatchCursor(int watcher, String eventId, boolean mustList) {
        add(Event.WATCH_CURSOR, watcher, 0, out -> {
            out.writeString(eventId);
            out.writeBoolean(mustList);
        });
    }

    /** Leaves out the body, because it can contain texts and the name of the release. */
    public void addMessage(int from, int to) {
        add(Event.MESSAGE, from, to, out -> {});
    }

    public long finish(boolean violated) {
        add(Event.END, 0, 0, out -> {
            out.writeVarint(time.executed());
            out.writeBoolean(violated);
        });
        return hash;
    }

    private void add(Event event, int source, int target, Consumer<ByteWriter> content) {
        if (!enabled) {
            return;
        }
        ByteWriter out = new ByteWriter();
        out.writeVarint(time.now());
        out.writeByte(event.ordinal());
        out.writeFixed(source);
        out.writeFixed(target);
        content.accept(out);
        byte[] bytes = out.toByteArray();
        hash = KeyHash.hash(bytes, 0, bytes.length, hash);
    }
}
