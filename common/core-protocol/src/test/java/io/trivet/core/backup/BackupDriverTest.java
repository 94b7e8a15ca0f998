package io.trivet.core.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.backup.BackupRequest.Step;
import io.trivet.core.backup.BackupResponse.Status;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.ListedKey;
import io.trivet.fixture.SimScheduler;
import io.trivet.fixture.SimWallClock;
import io.trivet.fixture.VirtualTime;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Tests when a backup holds the writes and when it gives up. The simulation tests what it contains. */
final class BackupDriverTest implements BackupSink {
    private static final int PARTITIONS = 4;

    private final VirtualTime time = new VirtualTime();
    private final SimScheduler scheduler = new SimScheduler(time, 0, SimWallClock.exact());
    private final List<Integer> holdMillis = new ArrayList<>();
    private final List<Integer> ended = new ArrayList<>();

    /** Runs a backup against leaders that answer after 5 ms. */
    private Future<BackupDriver.Result> run(Function<BackupRequest, Status> leaders) {
        BackupTransport transport = (request, timeout) -> {
            if (request.partition() == 0 && request.step() instanceof Step.TakeChanges take && take.holdMillis() > 0) {
                holdMillis.add(take.holdMillis());
            } else if (request.step() instanceof Step.End) {
                ended.add(request.partition());
            }
            return scheduler.delay(5).map(later -> BackupResponse.of(leaders.apply(request)));
        };
        Future<BackupDriver.Result> result = new BackupDriver(
                        new UUID(1, 1), Bytes.EMPTY, PARTITIONS, transport, this, scheduler, BackupSettings.DEFAULTS)
                .run();
        while (!result.isComplete()) {
            assertTrue(time.step() && time.now() < 120_000, "the backup neither ends nor gives up");
        }
        return result;
    }

    @Test
    void holdsTheWritesEvenIfTheChangesNeverRunOut() {
        Future<BackupDriver.Result> result = run(request ->
                request.step() instanceof Step.TakeChanges && holdMillis.isEmpty() ? Status.MORE : Status.DONE);
        assertEquals(1, result.result().holds());
    }

    @Test
    void holdsLongerOnlyAfterTenFailuresAndGivesUpInTheEnd() {
        Future<BackupDriver.Result> result = run(request ->
                request.step() instanceof Step.Check && request.partition() == 3 ? Status.MORE : Status.DONE);
        assertEquals(List.of(100, 200), holdMillis.subList(9, 11));
        assertEquals(800, Collections.max(holdMillis));
        assertTrue(result.cause().getMessage().startsWith("The cluster is too busy"));
    }

    @Test
    void holdsNoWritesWhileAPartitionLacksALeader() {
        Future<BackupDriver.Result> result = run(request -> request.partition() == 3 ? Status.NOT_NOW : Status.DONE);
        assertEquals(
                "No leader is ready for 1 of the 4 partitions.", result.cause().getMessage());
        assertEquals(List.of(), holdMillis);
    }

    @Test
    void endsAtOnceIfALaneServesTooManyBackups() {
        Future<BackupDriver.Result> result = run(request -> request.partition() == 3 ? Status.FULL : Status.DONE);
        assertTrue(result.cause().getMessage().startsWith("Too many backups"));
        assertEquals(List.of(0, 1, 2, 3), ended);
    }

    @Test
    void namesAKeyInDoubtAlthoughItsLeaderServesTheOtherSteps() {
        Future<BackupDriver.Result> result = run(request ->
                request.step() instanceof Step.Copy && request.partition() == 3 ? Status.IN_DOUBT : Status.DONE);
        assertTrue(result.cause().getMessage().startsWith("A key is in doubt"));
    }

    @Test
    void forgetsADoubtThatEndsAfterTheCopy() {
        Future<BackupDriver.Result> result = run(request -> {
            if (request.step() instanceof Step.TakeChanges take && take.holdMillis() > 0 && holdMillis.size() == 1) {
                return Status.IN_DOUBT;
            }
            return request.step() instanceof Step.Check ? Status.MORE : Status.DONE;
        });
        assertTrue(result.cause().getMessage().startsWith("The cluster is too busy"));
    }

    @Test
    void givesUpOnAPartitionThatKeepsFailingOver() {
        Future<BackupDriver.Result> result = run(request ->
                request.step() instanceof Step.Check && request.partition() == 2 ? Status.START_AGAIN : Status.DONE);
        assertTrue(result.cause().getMessage().startsWith("Partition 2 had to be copied 20 times"));
    }

    @Override
    public void copied(int partition, List<ListedKey> values) {}

    @Override
    public void updated(int partition, List<ListedKey> values, List<Bytes> deleted) {}

    @Override
    public void discard(int partition) {}

    @Override
    public Future<Void> ready() {
        return Future.succeededFuture();
    }
}
