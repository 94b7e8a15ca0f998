package io.trivet.transport.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.memory.MemoryBudget;
import io.vertx.core.buffer.Buffer;
import org.junit.jupiter.api.Test;

final class ChunkAssemblerTest {
    private static final Buffer TWO_CHUNKS = Buffer.buffer(new byte[BatchChunk.SIZE + 1]);

    private final ManualScheduler scheduler = new ManualScheduler();
    private final MemoryBudget memory = new MemoryBudget(LimitRegistry.unread(), 256 << 20);
    private final ChunkAssembler assembler = new ChunkAssembler(memory, scheduler, new RpcMetrics());

    @Test
    void batchesThatHaveLostAChunkDoNotKeepOutANewBatch() {
        int lost = 2_000;
        for (int batch = 0; batch < lost; batch++) {
            assembler.add(BatchChunk.of("w1", batch, TWO_CHUNKS, 1));
        }

        assembler.add(BatchChunk.of("w1", lost, TWO_CHUNKS, 0));
        assertTrue(assembler.add(BatchChunk.of("w1", lost, TWO_CHUNKS, 1)).isPresent());

        scheduler.advance(SendQueue.LARGE_BATCH_TIMEOUT_MILLIS);
        assertEquals(0, memory.used());
    }
}
