package io.trivet.core.backup;

import io.trivet.core.FutureSequence;
import io.trivet.core.Scheduler;
import io.trivet.core.backup.BackupRequest.Step;
import io.trivet.core.backup.BackupResponse.Status;
import io.vertx.core.Future;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

/** Has the leader of every partition change its metadata. */
public record PartitionMetadataUpdate(
        BackupTransport transport, Scheduler scheduler, BackupSettings settings, int partitions) {
    private static final UUID NO_BACKUP = new UUID(0, 0);

    /** After a failure, only some partitions may have run the step. You can repeat it. */
    public Future<Void> run(Step step, long timeoutMillis) {
        long deadline = scheduler.nowMillis() + timeoutMillis;
        List<Integer> all = IntStream.range(0, partitions).boxed().toList();
        return FutureSequence.forEachInBatches(all, partition -> runOne(step, partition, deadline));
    }

    private Future<Void> runOne(Step step, int partition, long deadline) {
        long remainingMillis = deadline - scheduler.nowMillis();
        if (remainingMillis <= 0) {
            return Future.failedFuture("No leader is ready for partition " + partition + ".");
        }
        BackupRequest request = new BackupRequest(partition, NO_BACKUP, 0, 0, 0, step);
        return transport
                .send(request, Math.min(remainingMillis, settings.requestTimeoutMillis()))
                .otherwise(BackupResponse.of(Status.NOT_NOW))
                .compose(response -> response.status() == Status.DONE
                        ? Future.succeededFuture()
                        : scheduler.delay(settings.pauseMillis()).compose(later -> runOne(step, partition, deadline)));
    }
}
