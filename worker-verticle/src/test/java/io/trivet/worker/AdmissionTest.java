package io.trivet.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.bus.Desk;
import io.trivet.bus.Question;
import io.trivet.bus.Response;
import io.trivet.cluster.ClusterMap;
import io.trivet.cluster.PartitionConfig;
import io.trivet.cluster.Worker;
import io.trivet.cluster.WorkerSet;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.process.Directory;
import io.trivet.process.Neighbour;
import io.trivet.process.Neighbours;
import io.trivet.process.Samples;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Worker 0 starts; what the others have seen of it is in the tests. */
final class AdmissionTest {
    private static final DatabaseLineage OWN = Samples.life(0, 5, 100);

    private final Neighbours street = new Neighbours();
    private final Neighbour here = street.add("w0", 0);
    private final Desk desk = here.seat("desk", (from, question) -> Future.failedFuture("asks only"));
    private final Map<UUID, String> known = new HashMap<>();
    private DatabaseLineage told = OWN;
    private ClusterMap newest = Samples.map(4);
    private Set<UUID> givenUp = Set.of();

    private void other(int number, Optional<DatabaseLineage> seen) {
        Neighbour other = street.add("w" + number, 40_000L * number);
        other.seat("desk", (from, question) -> {
            assertEquals(new Question.Testify(OWN.identity()), question);
            return Future.succeededFuture(new Response.Testimony(seen));
        });
        known.put(Samples.identity(number), other.address("desk"));
    }

    private void remove(int... workers) {
        for (int worker : workers) {
            newest = newest.withWorker(newest.worker(worker).orElseThrow().withState(Worker.State.REMOVED));
        }
    }

    private Future<Void> begin() {
        return Admission.of(
                () -> told, desk, here.time(), new Known(), () -> newest, identity -> givenUp.contains(identity));
    }

    private Future<Void> admission() {
        Future<Void> admitted = begin();
        street.pass(2_000);
        return admitted;
    }

    /** Of the three in the map, this one included, two make a majority: so one testimony is enough. */
    private Future<Void> judged(DatabaseLineage seen) {
        other(1, Optional.of(seen));
        return admission();
    }

    private void refused(DatabaseLineage seen, String why) {
        String sentence =
                assertInstanceOf(NotThatWorker.class, judged(seen).cause()).getMessage();
        assertTrue(sentence.contains(why), sentence);
        assertTrue(sentence.contains("NEW_IDENTITY=" + OWN.identity()), sentence);
    }

    @Test
    void anEarlierStartOfTheSameDatabaseVouchesForIt() {
        assertTrue(judged(Samples.life(0, 4, 100)).succeeded());
    }

    @Test
    void whoNeverSawItVouchesForItToo() {
        other(1, Optional.empty());
        assertTrue(admission().succeeded());
    }

    @Test
    void aHigherBeatWasToldByADatabaseThatHasLivedLonger() {
        refused(Samples.life(0, 4, 101), "restored from a backup");
    }

    @Test
    void soItIsAlthoughThisVeryStartWasHeardMeanwhile() {
        DatabaseLineage before = Samples.life(0, 4, 150);
        refused(DatabaseLineage.merge(before, OWN), "restored from a backup");
    }

    @Test
    void whatThisVeryStartHasToldIsNoEvidenceAgainstIt() {
        told = Samples.life(0, 5, 170);
        assertTrue(judged(Samples.life(0, 5, 170)).succeeded());
    }

    @Test
    void aLaterStartIsAnotherProcess() {
        refused(Samples.life(0, 6, 90), "with a copy of its database");
    }

    @Test
    void theSameStartWithAnotherNonceIsACopy() {
        refused(new DatabaseLineage(OWN.identity(), 5, OWN.nonce() + 1, 1, 90), "with a copy of its database");
    }

    @Test
    void anotherTimelineIsAFailover() {
        refused(new DatabaseLineage(OWN.identity(), 4, 1, 2, 90), "failed over");
    }

    /** When the backup was made there were no others. */
    @Test
    void theMapOfAnOldBackupIsNotBelievedBeforeOthersAreHeard() {
        ClusterMap present = newest;
        remove(1, 2);
        other(1, Optional.of(Samples.life(0, 4, 150)));
        Future<Void> admitted = begin();
        street.pass(600);
        assertFalse(admitted.isComplete());
        newest = present;
        street.pass(2_000);
        assertInstanceOf(NotThatWorker.class, admitted.cause());
    }

    @Test
    void whileTooFewAnswerItWaitsAndAsksAgain() {
        Future<Void> admitted = admission();
        assertFalse(admitted.isComplete());
        other(2, Optional.empty());
        street.pass(1_000);
        assertTrue(admitted.succeeded());
    }

    @Test
    void whoIsRemovedFromTheMapIsNotWaitedFor() {
        remove(1, 2);
        assertTrue(admission().succeeded());
    }

    @Test
    void soItIsWithOneThatIsRemovedWhileThisOneWaits() {
        Future<Void> admitted = admission();
        assertFalse(admitted.isComplete());
        remove(1, 2);
        street.pass(1_000);
        assertTrue(admitted.succeeded());
    }

    @Test
    void whoWasReplacedMeanwhileVouchesForNobody() {
        newest = newest.next()
                .worker(Samples.worker(3))
                .worker(Samples.worker(4))
                .partition(0, PartitionConfig.of(1, WorkerSet.of(0, 3, 4)), 0)
                .build();
        other(1, Optional.empty());
        Future<Void> admitted = admission();
        assertFalse(admitted.isComplete(), "it takes two of the other four");
        remove(1, 2);
        street.pass(1_000);
        assertFalse(admitted.isComplete(), "it takes one of the other two");
        other(3, Optional.empty());
        street.pass(1_000);
        assertTrue(admitted.succeeded());
    }

    /** All that it held is elsewhere; it may be dead for long, and nobody need say so. */
    @Test
    void whoHoldsNothingIsNotWaitedFor() {
        newest = newest.next()
                .worker(Samples.worker(3))
                .worker(Samples.worker(4))
                .build();
        other(1, Optional.empty());
        assertTrue(admission().succeeded());
    }

    @Test
    void whoIsGivenUpIsNotWaitedFor() {
        Future<Void> admitted = admission();
        givenUp = Set.of(Samples.identity(1));
        street.pass(1_000);
        assertFalse(admitted.isComplete(), "the other one may still come");
        givenUp = Set.of(Samples.identity(1), Samples.identity(2));
        street.pass(1_000);
        assertTrue(admitted.succeeded());
    }

    @Test
    void whoIsGivenUpAndThereAllTheSameIsAsked() {
        givenUp = Set.of(Samples.identity(1), Samples.identity(2));
        refused(Samples.life(0, 6, 90), "with a copy of its database");
    }

    private final class Known implements Directory {
        @Override
        public Optional<String> lane(int worker, int partition) {
            return Optional.empty();
        }

        @Override
        public List<String> lanes(int worker) {
            return List.of();
        }

        @Override
        public Optional<String> desk(UUID identity) {
            return Optional.ofNullable(known.get(identity));
        }

        @Override
        public Optional<String> newestMapAt() {
            return Optional.empty();
        }
    }
}
