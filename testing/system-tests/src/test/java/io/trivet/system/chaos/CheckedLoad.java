package io.trivet.system.chaos;

import io.trivet.backup.format.BackupEntry;
import io.trivet.client.TrivetClientOptions;
import io.trivet.local.tools.HttpAccess;
import io.trivet.system.check.BankLedger;
import io.trivet.system.check.CallRecorder;
import io.trivet.system.check.DatabaseChecker;
import io.trivet.system.cluster.ClientEventLoop;
import io.trivet.system.cluster.ClusterInspector;
import io.trivet.system.cluster.ClusterUnderTest;
import io.trivet.system.cluster.LocalTestCluster;
import io.trivet.system.cluster.NodeUnderTest;
import io.trivet.system.cluster.TestHttpClient;
import io.trivet.system.load.NodeRotation;
import io.trivet.system.support.ProgressLog;
import io.trivet.system.support.RepeatedCalls;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Runs single operations, a bank and backups against a cluster. Then it verifies their history and the stored data. */
public final class CheckedLoad implements AutoCloseable {
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(240);

    private static final int CONNECTIONS_PER_NODE = 32;

    // A run with fewer successes for each minute of faults has checked too little of the bank.
    private static final int MIN_TRANSFERS = 100;
    private static final int MIN_READS = 5;
    private static final int MIN_SNAPSHOTS = 2;
    private static final int MIN_BACKUPS = 2;

    private final ClientEventLoop loop = new ClientEventLoop();
    private final CallRecorder recorder = new CallRecorder();
    private final ClusterUnderTest target;
    private final Options options;
    private final ProgressLog progress;
    private final TestHttpClient http;
    private final TestHttpClient shortTimeoutHttp;
    private final ChaosLoad load;
    private final BankLoad bank;
    private final BackupTaker backupTaker;
    private final ClusterInspector inspector;
    private final AtomicInteger checkedBackups = new AtomicInteger();
    private RepeatedCalls backups;

    /**
     * @param prefix the keys of the single operations, which must not exist yet
     *
     * @param security creates client options that lack only the addresses
     * @param files the directory for the newest backup, and for the history after a failure
     */
    public record Options(
            String prefix, LoadPace pace, HttpAccess access, Supplier<TrivetClientOptions> security, Path files) {
        public TrivetClientOptions clientOptions(List<NodeUnderTest> nodes) {
            return security.get()
                    .setAddresses(
                            nodes.stream().map(node -> access.url(node.port())).toList());
        }
    }

    public CheckedLoad(ClusterUnderTest target, Options options, ProgressLog progress, SplittableRandom random) {
        this.target = target;
        this.options = options;
        this.progress = progress;
        http = new TestHttpClient(
                loop.vertx(), CONNECTIONS_PER_NODE, options.pace().longTimeoutMillis(), options.access());
        shortTimeoutHttp = new TestHttpClient(
                loop.vertx(), CONNECTIONS_PER_NODE, options.pace().shortTimeoutMillis(), options.access());
        NodeRotation nodes = new NodeRotation(target.nodes());
        load = new ChaosLoad(loop, http, shortTimeoutHttp, nodes, recorder, options, random.split());
        bank = load.createBank(random.split());
        backupTaker = new BackupTaker(
                loop.vertx(),
                () -> options.clientOptions(nodes.all()),
                options.files().resolve("bank.backup"),
                progress);
        inspector = new ClusterInspector(loop, http, target);
    }

    /**
     * Returns faults for this load's cluster. The load follows when they add or remove a worker.
     *
     * @param resizable the same cluster, if it supports adding and removing workers
     */
    public ChaosFaultGenerator faults(Optional<LocalTestCluster> resizable, SplittableRandom random) {
        return new ChaosFaultGenerator(
                target,
                new DrainFaults(loop, http, target, inspector),
                resizable.map(cluster -> new MembershipFaults(cluster, load, inspector)),
                random);
    }

    public ClusterInspector inspector() {
        return inspector;
    }

    public void start() throws IOException {
        bank.start();
        Files.createDirectories(options.files());
        backups = new RepeatedCalls(
                "bank-backups", Duration.ofMillis(options.pace().backupPauseMillis()), this::checkBackup);
        load.start();
    }

    /**
     * Checks only the accounts, because many clients write the other keys and some outcomes stay unknown. {@code
     * AnswerLoad} checks every key of its backups.
     */
    private void checkBackup() {
        backupTaker.take("").ifPresent(entries -> {
            Map<String, Long> balances = entries.stream()
                    .filter(entry -> entry.key().startsWith(BankLedger.ACCOUNT_PREFIX))
                    .collect(Collectors.toMap(
                            BackupEntry::key,
                            entry -> Long.valueOf(new String(entry.value(), StandardCharsets.UTF_8))));
            BankLedger.checkSum("The backup " + backupTaker.file().toAbsolutePath(), balances);
            checkedBackups.incrementAndGet();
        });
    }

    /** Fails if a client has already seen a violation. */
    public void check() {
        load.check();
        bank.check();
        backups.check();
    }

    /** Whether enough transfers, reads, snapshots and backups of the bank have succeeded for faults of this length. */
    public boolean hasCheckedEnough(Duration time) {
        BankLoad.Counts counts = bank.counts();
        double minutes = time.toSeconds() / 60.0;
        return counts.transfers() >= MIN_TRANSFERS * minutes
                && counts.reads() >= MIN_READS * minutes
                && counts.snapshots() >= MIN_SNAPSHOTS * minutes
                && checkedBackups.get() >= MIN_BACKUPS * minutes;
    }

    /**
     * Slows down the single operations if the bank has checked too little by then. They can keep a slow machine so busy
     * that one transfer outlasts the hold of a snapshot or a backup. Both are then refused, and nothing is checked.
     */
    void makeRoomForTheBankAfter(Duration time) {
        CompletableFuture.delayedExecutor(time.toMillis(), TimeUnit.MILLISECONDS)
                .execute(() -> {
                    if (!hasCheckedEnough(time)) {
                        progress.log("The single operations slow down. %s", describeBank());
                        load.slowDown();
                    }
                });
    }

    String describeBank() {
        return "The bank: %s; %d backups.".formatted(bank.counts(), checkedBackups.get());
    }

    /** Call this when all faults are repaired. The cluster must recover under load, and then the clients stop. */
    public void stop() {
        progress.log("All faults are repaired: %s.", load.summary());
        progress.log("%s", describeBank());
        inspector.awaitSettled();
        check();
        load.stop();
        backups.stop(Duration.ofMinutes(2));
        bank.stop();
    }

    /**
     * Compares the databases, so all other clients must have stopped too. Returns a summary of the history.
     *
     * @param withTombstones see {@link DatabaseChecker#awaitEqualDigests}
     */
    public String verify(boolean withTombstones) {
        load.writeAll();
        Map<String, String> values = load.readAll();
        Map<String, String> balances = bank.verify();
        inspector.awaitSettled();
        DatabaseChecker databases = new DatabaseChecker(loop.vertx(), target);
        databases.awaitEqualDigests(inspector.partitions(), withTombstones);
        databases.awaitThreeReplicas(options.prefix(), values);
        databases.awaitThreeReplicas(BankLedger.ACCOUNT_PREFIX, balances);
        progress.log("%,d keys exist, each on exactly three workers. All replica digests match.", values.size());
        return recorder.assertLinearizable(CHECK_TIMEOUT);
    }

    public void saveHistory() throws IOException {
        recorder.save(options.files().resolve("history"));
        progress.log("The logs and the call history are in %s.", options.files().toAbsolutePath());
    }

    @Override
    public void close() {
        Optional.ofNullable(backups).ifPresent(RepeatedCalls::close);
        http.close();
        shortTimeoutHttp.close();
        loop.close();
    }
}
