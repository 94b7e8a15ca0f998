package io.trivet.core.consensus.replica;

import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.consensus.protocol.ReplicaStorage.AcceptorState;
import io.trivet.core.consensus.protocol.ReplicaStorage.Write;
import io.vertx.core.Future;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A self-check: a promise never falls. The functions report a violation, and return the failure of the storage.
 *
 * @param durable this check's own record of a lane's promises, which outlives the lane's connections
 */
public record PromiseCheck(
        Map<Integer, AcceptorState> durable,
        Function<String, Throwable> memoryViolation,
        Function<String, Throwable> databaseViolation) {

    Future<ReplicaStorage.CommitResult> commit(ReplicaStorage storage, Write write) {
        if (write.acceptorState().isEmpty()) {
            return storage.commit(write);
        }
        AcceptorState next = write.acceptorState().get();
        AcceptorState before = durable.getOrDefault(write.partition(), AcceptorState.INITIAL);
        if (falls(before, next)) {
            return Future.failedFuture(
                    memoryViolation.apply("the promise of partition %d was about to fall from %s to %s"
                            .formatted(write.partition(), before.promised(), next.promised())));
        }
        return storage.commit(write).onSuccess(done -> remember(write.partition(), next));
    }

    Future<Map<Integer, AcceptorState>> recover(ReplicaStorage storage) {
        Map<Integer, AcceptorState> lost = new TreeMap<>(durable);
        return storage.recover().compose(found -> {
            lost.keySet().removeIf(p -> !falls(lost.get(p), found.getOrDefault(p, AcceptorState.INITIAL)));
            if (lost.isEmpty()) {
                found.forEach(this::remember);
                return Future.succeededFuture(found);
            }
            // A worker that is restarted without a refill must keep these promises, and have its rows compared.
            // That also covers a lost wipe. Wiping again could delete rows that have counted for a quorum.
            return Future.join(lost.keySet().stream()
                            .map(p -> storage.commit(Write.damage(p, lost.get(p))))
                            .toList())
                    .transform(any -> Future.failedFuture(databaseViolation.apply("the database has lost " + lost)));
        });
    }

    private void remember(int partition, AcceptorState state) {
        durable.merge(partition, state, (before, next) -> falls(before, next) ? before : next);
    }

    private static boolean falls(AcceptorState before, AcceptorState next) {
        return next.promised().isBelow(before.promised());
    }
}
