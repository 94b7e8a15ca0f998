package io.trivet.audit;

import io.trivet.core.limit.LimitRegistry;
import io.trivet.settings.InvalidSettingsException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the audit log on its own thread. Anyone can cause anonymous refusals, so these have a rate limit and their own
 * queue and files. The rejected requests of each user have a rate limit too. Otherwise a flood would displace the
 * records of writes.
 */
public final class AuditLog {
    private static final int REJECTED_BYTES_PER_MINUTE = 256 << 10;

    private static final Logger LOG = LoggerFactory.getLogger(AuditLog.class);
    private static final int ANONYMOUS_FILES = 2;
    private static final long DRAIN_MILLIS = 50;
    private static final long NOTE_LOSSES_SECONDS = 10;

    private final AuditSettings settings;
    private final String node;
    private final LongSupplier wallClock;
    private final AuditQueue main;
    private final AuditQueue anonymous;
    private final AtomicLong anonymousBytes = new AtomicLong();
    private final Map<String, AtomicLong> rejectedBytesByUser = new ConcurrentHashMap<>();
    private final ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "trivet-audit");
        thread.setDaemon(true);
        return thread;
    });

    /** The reason why a line is missing. */
    public enum Loss {
        QUEUE_FULL,
        WRITE_FAILED,
        ANONYMOUS_LIMIT,
        USER_LIMIT;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public AuditLog(AuditSettings settings, String node, LongSupplier wallClock, LimitRegistry limits) {
        this.settings = settings;
        this.node = node;
        this.wallClock = wallClock;
        this.main = queueFor(settings.file(), settings.files(), limits);
        this.anonymous = queueFor(settings.anonymousFile(), ANONYMOUS_FILES, limits);
    }

    private AuditQueue queueFor(Path file, int files, LimitRegistry limits) {
        return new AuditQueue(
                settings.usesStandardOutput() ? AuditLog::print : new RotatingFile(file, settings.fileBytes(), files),
                limits);
    }

    /** Shares the stream with the node's log, so that their lines do not interleave. */
    private static void print(byte[] line) throws IOException {
        System.out.write(line);
        if (System.out.checkError()) {
            throw new IOException("the standard output does not accept data");
        }
    }

    /**
     * Creates the files and starts to write. This method blocks.
     *
     * @throws InvalidSettingsException if a file cannot be written
     */
    public void start() {
        try {
            main.prepare();
            anonymous.prepare();
        } catch (IOException failure) {
            throw new InvalidSettingsException(List.of("AUDIT_FILE=" + settings.file() + " cannot be written: "
                    + failure + ". Choose a file in an existing, writable directory, or set AUDIT_FILE=stdout."));
        }
        add(newLine("start"));
        writer.scheduleWithFixedDelay(this::drain, 0, DRAIN_MILLIS, TimeUnit.MILLISECONDS);
        writer.scheduleWithFixedDelay(this::noteLosses, NOTE_LOSSES_SECONDS, NOTE_LOSSES_SECONDS, TimeUnit.SECONDS);
        writer.scheduleWithFixedDelay(this::resetLimits, 1, 1, TimeUnit.MINUTES);
    }

    public AuditLine newLine(String event) {
        return new AuditLine(event, node, wallClock.getAsLong());
    }

    /** Queues the line, or counts it as lost. Never blocks. */
    public void add(AuditLine line) {
        main.add(line.encode());
    }

    /** Like {@link #add}, for a request without valid credentials. */
    public void addAnonymous(AuditLine line) {
        addWithinLimit(line, anonymous, anonymousBytes, Loss.ANONYMOUS_LIMIT);
    }

    /** Like {@link #add}, for a user's request that was rejected before it could change anything. */
    public void addRejected(String user, AuditLine line) {
        AtomicLong used = rejectedBytesByUser.computeIfAbsent(user, first -> new AtomicLong());
        addWithinLimit(line, main, used, Loss.USER_LIMIT);
    }

    private static void addWithinLimit(AuditLine line, AuditQueue queue, AtomicLong usedBytes, Loss reason) {
        if (usedBytes.get() >= REJECTED_BYTES_PER_MINUTE) {
            queue.countLoss(reason);
            return;
        }
        byte[] bytes = line.encode();
        usedBytes.addAndGet(bytes.length);
        queue.add(bytes);
    }

    private void resetLimits() {
        anonymousBytes.set(0);
        rejectedBytesByUser.clear();
    }

    public long lost(Loss reason) {
        return main.lost(reason) + anonymous.lost(reason);
    }

    /** Writes the queued lines. This method blocks for at most the timeout. */
    public void close(Duration timeout) throws InterruptedException {
        if (writer.isShutdown()) {
            return;
        }
        writer.execute(() -> {
            drain();
            noteLosses();
            add(newLine("stop"));
            drain();
        });
        writer.shutdown();
        if (!writer.awaitTermination(timeout.toSeconds(), TimeUnit.SECONDS)) {
            LOG.error("The audit log was not written within {} s. Its last lines may be missing.", timeout.toSeconds());
        }
    }

    private void drain() {
        main.drain();
        anonymous.drain();
    }

    private void noteLosses() {
        main.noteLosses(() -> newLine("lost"));
        anonymous.noteLosses(() -> newLine("lost"));
    }
}
