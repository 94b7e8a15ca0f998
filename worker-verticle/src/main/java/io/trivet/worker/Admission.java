package io.trivet.worker;

import io.trivet.bus.Desk;
import io.trivet.bus.Question;
import io.trivet.bus.Response;
import io.trivet.cluster.ClusterMap;
import io.trivet.cluster.Worker;
import io.trivet.cluster.WorkerSet;
import io.trivet.core.Scheduler;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.process.Directory;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Asks the other workers of the map what they have seen of this worker's database, again and again until enough have
 * answered: a database that was restored or copied must not pass for the one that made its promises. Those that hold
 * nothing are not asked: such a one may have been dead for months, with all that it held elsewhere.
 */
final class Admission {
    private static final long AGAIN = 500;
    /** Three heartbeats, which name the newest map: by that of an old backup it may have been alone. */
    private static final long HEARD_OF_ALL = 1_500;

    private final Supplier<DatabaseLineage> own;
    private final Desk desk;
    private final Scheduler timing;
    private final Directory directory;
    private final Supplier<ClusterMap> newest;
    private final Predicate<UUID> givenUp;
    private final Map<Integer, Optional<DatabaseLineage>> testimonies = new TreeMap<>();
    private final Promise<Void> admitted = Promise.promise();
    private final long begun;

    private Admission(
            Supplier<DatabaseLineage> own,
            Desk desk,
            Scheduler timing,
            Directory directory,
            Supplier<ClusterMap> newest,
            Predicate<UUID> givenUp) {
        this.own = own;
        this.desk = desk;
        this.timing = timing;
        this.directory = directory;
        this.newest = newest;
        this.givenUp = givenUp;
        this.begun = timing.nowMillis();
    }

    /**
     * Completes when this worker may serve; fails, with the reason, when it must not.
     *
     * @param own as it was told last: what others have of this very run is never beyond that
     * @param newest the newest map: workers may be replaced while this one waits for them
     * @param givenUp whether an operator has given up the worker with this database
     */
    static Future<Void> of(
            Supplier<DatabaseLineage> own,
            Desk desk,
            Scheduler timing,
            Directory directory,
            Supplier<ClusterMap> newest,
            Predicate<UUID> givenUp) {
        Admission admission = new Admission(own, desk, timing, directory, newest, givenUp);
        admission.ask();
        return admission.admitted.future();
    }

    private List<Worker> others() {
        WorkerSet holders = newest.get().holders();
        return newest.get().workers().stream()
                .filter(worker -> worker.state() != Worker.State.REMOVED && holders.contains(worker.number()))
                .filter(worker -> !worker.identity().equals(own.get().identity()))
                .filter(worker -> !isGone(worker.identity()))
                .toList();
    }

    /** One that can be asked after all has to say what it saw, whatever an operator believes. */
    private boolean isGone(UUID identity) {
        return givenUp.test(identity) && directory.desk(identity).isEmpty();
    }

    private void ask() {
        judge();
        if (admitted.future().isComplete()) {
            return;
        }
        for (Worker other : others()) {
            int number = other.number();
            if (!testimonies.containsKey(number)) {
                directory.desk(other.identity()).ifPresent(address -> ask(number, address));
            }
        }
        timing.schedule(AGAIN, this::ask);
    }

    private void ask(int number, String address) {
        desk.ask(address, new Question.Testify(own.get().identity()), 2 * AGAIN).onSuccess(response -> {
            testimonies.putIfAbsent(number, ((Response.Testimony) response).life());
            judge();
        });
    }

    private void judge() {
        List<Worker> others = others();
        if (others.isEmpty() && timing.nowMillis() - begun < HEARD_OF_ALL) {
            return;
        }
        List<Optional<DatabaseLineage>> seen = others.stream()
                .filter(other -> testimonies.containsKey(other.number()))
                .map(other -> testimonies.get(other.number()))
                .toList();
        DatabaseLineage.Verdict verdict = DatabaseLineage.checkAtStart(own.get(), seen, others.size());
        if (verdict instanceof DatabaseLineage.Verdict.Serve) {
            admitted.tryComplete();
        } else if (verdict instanceof DatabaseLineage.Verdict.Mismatch not) {
            admitted.tryFail(new NotThatWorker(own.get().identity(), not.reason()));
        }
    }
}
