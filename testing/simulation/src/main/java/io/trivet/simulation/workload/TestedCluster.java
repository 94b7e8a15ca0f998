package io.trivet.simulation.workload;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.WriteReply;
import io.trivet.core.sharing.SitePlan;
import io.trivet.core.topology.ClusterMap;
import io.trivet.fixture.VirtualTime;
import io.trivet.simulation.answer.AnswerCheck;
import io.trivet.simulation.history.CallHistory;
import io.trivet.simulation.history.CallResult;
import io.trivet.simulation.history.CheckerLimits;
import io.trivet.simulation.history.HistoryViolation;
import io.trivet.simulation.history.Linearizability;
import io.trivet.simulation.run.RunCounters;
import io.trivet.simulation.run.RunDigest;
import io.trivet.simulation.run.RunProfile;
import io.trivet.simulation.run.RunTrace;
import io.trivet.simulation.run.SeededRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** A simulated cluster as its clients see it, with the clock and the checkers of the run. */
public abstract class TestedCluster {
    /** With these names, the first two keys have different partitions even if there are only two. */
    static final List<String> FOLDERS = List.of("k/@g/", "k/e/", "k/@g/", "k", "k/e/");

    /** The history leaves out the keys of bursts. */
    public static final Bytes BURST_PREFIX = Bytes.utf8("burst/");

    /** A new leader needs about this time until it is verified, and until the gateways know it. */
    private static final long FAILOVER_MICROS = 50_000;

    private final Map<Integer, Integer> leaders = new HashMap<>();
    private final VirtualTime time;
    private final RunProfile profile;
    private final RunTrace trace;
    private final RunCounters counters;
    private final RunDigest digest;
    private final Optional<TransactionHistory> transactions;
    private final FencingCheck fencing = new FencingCheck();
    private final VersionCheck versions = new VersionCheck();
    private final Invariants invariants;
    private final CallHistory history = new CallHistory();
    private final AnswerCheck answers;
    private final RecentLists lists;
    private long lastValue;
    private int runningClients;
    private boolean healed;
    private boolean paused;

    protected TestedCluster(
            VirtualTime time, RunProfile profile, RunTrace trace, RunCounters counters, boolean withTransactions) {
        this.time = time;
        this.profile = profile;
        this.trace = trace;
        this.counters = counters;
        AnswerCheck check = new AnswerCheck(counters.answers);
        this.answers = check;
        this.invariants = new Invariants((key, row) -> SimAnswers.addChosen(check, key, row, microsOf(time)));
        this.digest = new RunDigest(time);
        this.lists = new RecentLists(profile.kind() == RunProfile.Kind.LISTS);
        this.transactions = withTransactions ? Optional.of(new TransactionHistory()) : Optional.empty();
        transactions.ifPresent(all ->
                invariants.onChosenRow((key, row) -> SitePlan.isInternal(key) || key.startsWith(BURST_PREFIX)
                        ? Optional.empty()
                        : all.applied().onChosen(key, row).or(() -> versions.onChosen(key, row))));
    }

    /** Returns the gateways that clients may use now. */
    public abstract List<? extends ClientGateway> gateways();

    /** Describes the nodes for the report of a stuck run. */
    public abstract String describe();

    public abstract ClientGateway pickGateway(SeededRandom random);

    public void startClients(SeededRandom random) {
        int clients = profile.load().clients();
        for (int i = 0; i < clients; i++) {
            clientStarted();
            int operations = profile.load().operations() / clients;
            if (transactions.isPresent() && i % 2 == 0) {
                // A transaction is as much work as several single operations.
                new SimTransactionClient(this, random.fork(), operations / 2).start();
            } else {
                new SimClient(this, random.fork(), operations).start();
            }
        }
        int listers = profile.kind() == RunProfile.Kind.LISTS ? 3 : random.below(2);
        for (int i = 0; i < listers; i++) {
            clientStarted();
            keepListing(random.fork(), profile.load().operations() / clients);
        }
    }

    /** Only frequent lists keep a folder in the cache of its leaders while the other clients write it. */
    private void keepListing(SeededRandom random, int left) {
        if (left == 0) {
            clientDone();
            return;
        }
        SimList.runAny(this, random).onSuccess(listed -> think(random, () -> keepListing(random, left - 1)));
    }

    /** Runs a client's next step after a while. */
    void think(SeededRandom random, Runnable next) {
        time.schedule(random.below(2 * profile.load().thinkMillis()), () -> whenNotPaused(next));
    }

    public void whenNotPaused(Runnable step) {
        if (paused) {
            time.schedule(profile.times().pollMillis(), () -> whenNotPaused(step));
        } else {
            step.run();
        }
    }

    /** No client starts a request during a pause, and no fault begins. */
    public void setPaused(boolean isPaused) {
        paused = isPaused;
    }

    public boolean isPaused() {
        return paused;
    }

    /** After healing, every key must be readable at every gateway. These reads become part of the history. */
    public Optional<String> checkKeysReadable() {
        FinalReads reads = new FinalReads(this);
        reads.start();
        // Lost requests keep their places in a small limit until they time out, which takes 15 s.
        runUntil(time.now() + 25_000, reads::areDone);
        return invariants.violation().or(reads::violation);
    }

    public Optional<String> checkNoRequestFailedWithoutFaults() {
        long failed = counters.failed + counters.failedLists + counters.unknown;
        return profile.hasFaults() || failed == 0
                ? Optional.empty()
                : Optional.of(failed + " requests have failed in a run without faults");
    }

    public Optional<String> checkHistory() {
        return answers.judge().or(this::checkCalls);
    }

    private Optional<String> checkCalls() {
        if (transactions.isPresent()) {
            return transactions.get().check(history.calls());
        }
        CheckerLimits limits = CheckerLimits.DEFAULT.withSkew(60).withUnit(TimeUnit.MICROSECONDS);
        return Linearizability.check(history.calls(), limits).map(HistoryViolation::toString);
    }

    /** Also stops at the first violation. */
    public void runUntil(long limit, BooleanSupplier done) {
        while (time.now() < limit && invariants.violation().isEmpty() && !done.getAsBoolean() && time.step()) {
            // Each step runs one event.
        }
    }

    /** Checks the condition only now and then, because it may cost much more than an event. */
    public void await(long maxMillis, BooleanSupplier done) {
        long limit = time.now() + maxMillis;
        while (time.now() < limit && invariants.violation().isEmpty() && !done.getAsBoolean()) {
            runUntil(time.now() + profile.times().pollMillis(), () -> false);
        }
    }

    public void heal() {
        healed = true;
    }

    public RecentLists lists() {
        return lists;
    }

    public AnswerCheck answers() {
        return answers;
    }

    void onElected(int partition, int worker) {
        Integer former = leaders.put(partition, worker);
        if (former != null && former != worker && partition != ClusterMap.MAP_PARTITION) {
            answers.addLeaderChange(nowMicros(), nowMicros() + FAILOVER_MICROS);
        }
    }

    /** No later list may show an older state than this write. */
    void onWritten(Bytes key, WriteReply reply) {
        if (!reply.isDecline()) {
            answers.confirm(SimAnswers.nameOf(key), reply.fencingNumber(), nowMicros());
        }
    }

    public FencingCheck fencing() {
        return fencing;
    }

    public int beginOperation(Bytes key, Operation.Action action, Precondition condition) {
        counters.operations++;
        return history.begin(key, OperationId.NONE, action, condition, nowMicros());
    }

    public void finishOperation(int number, CallResult result) {
        if (result instanceof CallResult.Unknown) {
            counters.unknown++;
        } else if (result instanceof CallResult.Failed) {
            counters.failed++;
        } else if (result instanceof CallResult.Wrote wrote && wrote.reply().isDecline()) {
            counters.declined++;
        }
        history.finish(number, result, nowMicros());
    }

    /** Each event counts as one microsecond, so the history keeps the order of events within a millisecond. */
    public long nowMicros() {
        return microsOf(time);
    }

    private static long microsOf(VirtualTime time) {
        return time.now() * 1_000 + Math.min(999, time.executedNow());
    }

    /** The first keys take turns among a group, an ordinary folder and the top level. Further keys form pairs. */
    public Bytes key(int number) {
        return Bytes.utf8((number < FOLDERS.size() ? FOLDERS.get(number) : "k/p" + (number - 1) / 2 + "/") + number);
    }

    public long nextValue() {
        return lastValue += 1_000;
    }

    void clientStarted() {
        runningClients++;
    }

    void clientDone() {
        runningClients--;
    }

    public boolean areClientsDone() {
        return runningClients == 0;
    }

    public boolean isHealed() {
        return healed;
    }

    /** Whether no new fault begins, for now or for good. */
    public boolean isCalm() {
        return healed || paused;
    }

    public VersionCheck versions() {
        return versions;
    }

    public Optional<TransactionHistory> transactions() {
        return transactions;
    }

    public VirtualTime time() {
        return time;
    }

    public RunProfile profile() {
        return profile;
    }

    public RunDigest digest() {
        return digest;
    }

    public RunTrace trace() {
        return trace;
    }

    public Invariants invariants() {
        return invariants;
    }

    public RunCounters counters() {
        return counters;
    }

    public CallHistory history() {
        return history;
    }
}
