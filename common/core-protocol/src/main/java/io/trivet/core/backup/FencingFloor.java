package io.trivet.core.backup;

import io.trivet.core.FutureSequence;
import io.trivet.core.Scheduler;
import io.trivet.core.backup.BackupRequest.Step;
import io.trivet.core.backup.BackupResponse.Status;
import io.trivet.core.sharing.SharedKeyRules;
import io.vertx.core.Future;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Raises the fencing numbers of a cluster above those of every earlier cluster.
 *
 * <p>A backup cannot say which numbers were issued after it, or after an earlier restore of it. So the floor comes from
 * the wall clock, and grows faster than any key can change.
 */
public final class FencingFloor {
    /** Floors stay below this limit for 178 years. The rest up to 2^53 belongs to the homes of linked sites. */
    public static final long LIMIT = SharedKeyRules.FIRST_HOME_NUMBER;

    private static final long START_OF_2026_MILLIS = 1_767_225_600_000L;
    private static final long NUMBERS_PER_MILLI = 100;
    private static final UUID NO_BACKUP = new UUID(0, 0);

    private final BackupTransport transport;
    private final Scheduler scheduler;
    private final BackupSettings settings;

    public FencingFloor(BackupTransport transport, Scheduler scheduler, BackupSettings settings) {
        this.transport = transport;
        this.scheduler = scheduler;
        this.settings = settings;
    }

    /** Returns empty if the clock is obviously wrong. */
    public static OptionalLong at(long wallClockMillis) {
        long floor = (wallClockMillis - START_OF_2026_MILLIS) * NUMBERS_PER_MILLI;
        return floor > 0 && floor < LIMIT ? OptionalLong.of(floor) : OptionalLong.empty();
    }

    /** After success, every write gets a fencing number above the floor. You can repeat this after a failure. */
    public Future<Void> raise(long floor, int partitions, long timeoutMillis) {
        long deadline = scheduler.nowMillis() + timeoutMillis;
        List<Integer> all = IntStream.range(0, partitions).boxed().toList();
        return FutureSequence.forEachInBatches(all, partition -> raiseOne(floor, partition, deadline));
    }

    private Future<Void> raiseOne(long floor, int partition, long deadline) {
        long remainingMillis = deadline - scheduler.nowMillis();
        if (remainingMillis <= 0) {
            return Future.failedFuture("No leader is ready for partition " + partition + ".");
        }
        BackupRequest request = new BackupRequest(partition, NO_BACKUP, 0, 0, 0, new Step.RaiseFencingFloor(floor));
        return transport
                .send(request, Math.min(remainingMillis, settings.requestTimeoutMillis()))
                .otherwise(BackupResponse.of(Status.NOT_NOW))
                .compose(response -> response.status() == Status.DONE
                        ? Future.succeededFuture()
                        : scheduler
                                .delay(settings.pauseMillis())
                                .compose(later -> raiseOne(floor, partition, deadline)));
    }
}
