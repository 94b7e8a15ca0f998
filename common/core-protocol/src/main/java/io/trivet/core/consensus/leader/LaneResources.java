package io.trivet.core.consensus.leader;

import io.trivet.core.consensus.cache.KeyCacheBudget;
import io.trivet.core.consensus.cache.RowArena;
import io.trivet.core.consensus.election.ReadConfirmationBatcher;
import io.trivet.core.consensus.key.LargeLockThrottle;
import io.trivet.core.consensus.maintenance.ScanPacer;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.limit.LimitRegistry;
import java.nio.ByteBuffer;

/** The batching, throttles and memory budget that all leaders of a lane use together. */
public record LaneResources(
        ReplicaEnvironment env,
        LimitRegistry limits,
        ReadConfirmationBatcher confirmations,
        ScanPacer scans,
        KeyCacheBudget cacheBudget,
        RowArena packedRows,
        LargeLockThrottle largeLocks) {

    /** Keeps the packed rows on the heap, which suits a small cache. */
    public LaneResources(ReplicaEnvironment env) {
        this(
                env,
                new RowArena(
                        env.client().limits(), env.settings().limits().cache().packedBytes(), ByteBuffer::allocate));
    }

    public LaneResources(ReplicaEnvironment env, RowArena packedRows) {
        this(env, env.client().limits().newScope(), packedRows);
    }

    private LaneResources(ReplicaEnvironment env, LimitRegistry limits, RowArena packedRows) {
        this(
                env,
                limits,
                new ReadConfirmationBatcher(env),
                new ScanPacer(
                        env.scheduler(),
                        limits,
                        env.settings().times().maintenance().scrubs()),
                new KeyCacheBudget(limits, env.settings().limits().cache()),
                packedRows,
                new LargeLockThrottle(env.scheduler()));
    }
}
