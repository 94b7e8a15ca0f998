package io.trivet.transport.rpc;

import io.trivet.core.Scheduler;
import io.trivet.core.Scheduler.Cancellable;
import io.trivet.core.limit.Limit;
import io.trivet.core.limit.LimitName;
import io.trivet.memory.MemoryBudget;
import io.trivet.memory.MemoryBudget.Priority;
import io.trivet.transport.rpc.RpcMetrics.Count;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Reassembles large batches from their chunks. A batch is dropped if a chunk is lost or the memory budget is full. */
final class ChunkAssembler {
    private static final int MAX_BATCHES = 1_024;

    private final MemoryBudget memory;
    private final Limit batches;
    private final Scheduler scheduler;
    private final RpcMetrics metrics;
    private final Map<Id, Assembly> unfinished = new LinkedHashMap<>();

    private record Id(String from, long batchId, int totalBytes) {}

    /** @param bytes empty if memory was short; the entry then keeps later chunks from starting the batch again */
    private record Assembly(Optional<byte[]> bytes, BitSet arrived, Cancellable expiry) {}

    ChunkAssembler(MemoryBudget memory, Scheduler scheduler, RpcMetrics metrics) {
        this.memory = memory;
        this.batches = memory.limits().open(LimitName.RPC_LARGE_BATCHES, MAX_BATCHES);
        this.scheduler = scheduler;
        this.metrics = metrics;
    }

    /** Returns the batch if this chunk completes it. */
    Optional<byte[]> add(BatchChunk chunk) {
        Id id = new Id(chunk.from(), chunk.batchId(), chunk.totalBytes());
        Assembly assembly = unfinished.containsKey(id) ? unfinished.get(id) : start(id);
        assembly.bytes.ifPresent(whole ->
                System.arraycopy(chunk.bytes(), 0, whole, chunk.index() * BatchChunk.SIZE, chunk.bytes().length));
        assembly.arrived.set(chunk.index());
        if (assembly.arrived.cardinality() < BatchChunk.count(id.totalBytes)) {
            return Optional.empty();
        }
        remove(id);
        return assembly.bytes;
    }

    private Assembly start(Id id) {
        // The oldest batch has most likely lost a chunk. Refusing the new batch instead would let its later chunks
        // take each place that becomes free, so that no batch would ever complete.
        if (!batches.hasRoom(1)) {
            batches.refuse();
            remove(unfinished.keySet().iterator().next());
        }
        batches.add(1);
        boolean fits = memory.tryReserve(id.totalBytes, Priority.TRANSFER);
        if (!fits) {
            metrics.add(Count.MESSAGES_DROPPED);
        }
        Assembly assembly = new Assembly(
                fits ? Optional.of(new byte[id.totalBytes]) : Optional.empty(),
                new BitSet(),
                scheduler.schedule(SendQueue.LARGE_BATCH_TIMEOUT_MILLIS, () -> remove(id)));
        unfinished.put(id, assembly);
        return assembly;
    }

    private void remove(Id id) {
        batches.release(1);
        Assembly removed = unfinished.remove(id);
        removed.expiry.cancel();
        removed.bytes.ifPresent(whole -> memory.release(whole.length));
    }
}
