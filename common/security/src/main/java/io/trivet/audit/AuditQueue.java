package io.trivet.audit;

import io.trivet.core.limit.Limit;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import java.io.IOException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Holds the lines for one output, and accounts for each lost line. Any thread may add; one thread drains. */
final class AuditQueue {
    /** Every line has more than 64 bytes, so this also limits the number of lines. */
    static final int MAX_BYTES = 8 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(AuditQueue.class);

    private final Output output;
    private final Queue<byte[]> lines = new ConcurrentLinkedQueue<>();
    private final Limit bytes;
    private final AtomicLongArray lost = new AtomicLongArray(AuditLog.Loss.values().length);
    private final long[] noted = new long[lost.length()];
    private boolean failing;

    /** The destination of lines. All methods may block. */
    interface Output {
        /** Checks at startup that the output is usable. */
        default void prepare() throws IOException {}

        void write(byte[] line) throws IOException;

        /** Ends a series of writes. More may follow later. */
        default void release() throws IOException {}
    }

    AuditQueue(Output output, LimitRegistry limits) {
        this.bytes = limits.open(LimitName.AUDIT_QUEUE, MAX_BYTES);
        this.output = output;
    }

    void prepare() throws IOException {
        output.prepare();
    }

    void add(byte[] line) {
        if (bytes.tryTake(line.length)) {
            lines.add(line);
        } else {
            countLoss(AuditLog.Loss.QUEUE_FULL);
        }
    }

    void countLoss(AuditLog.Loss reason) {
        lost.incrementAndGet(reason.ordinal());
    }

    long lost(AuditLog.Loss reason) {
        return lost.get(reason.ordinal());
    }

    /** Writes only the lines that are queued now, so that a busy queue cannot keep the thread to itself. */
    void drain() {
        for (int count = lines.size(); count > 0; count--) {
            byte[] line = lines.remove();
            bytes.release(line.length);
            if (!tryWrite(line)) {
                countLoss(AuditLog.Loss.WRITE_FAILED);
            }
        }
        release();
    }

    /** Writes one line for each reason with new losses. If that fails, the next call includes these losses. */
    void noteLosses(Supplier<AuditLine> newLine) {
        for (AuditLog.Loss reason : AuditLog.Loss.values()) {
            long count = lost(reason) - noted[reason.ordinal()];
            if (count > 0
                    && tryWrite(newLine.get()
                            .with("reason", reason.label())
                            .with("count", count)
                            .encode())) {
                noted[reason.ordinal()] += count;
                LOG.warn("The audit log has lost {} lines: {}", count, reason.label());
            }
        }
        release();
    }

    private boolean tryWrite(byte[] line) {
        try {
            output.write(line);
            failing = false;
        } catch (IOException | RuntimeException failure) {
            report(failure);
        }
        return !failing;
    }

    private void release() {
        try {
            output.release();
        } catch (IOException failure) {
            report(failure);
        }
    }

    private void report(Exception failure) {
        if (!failing) {
            LOG.error(
                    "Cannot write the audit log: {}. Requests are served but not recorded."
                            + " Check the free space and the permissions of AUDIT_FILE.",
                    failure.toString());
        }
        failing = true;
    }
}
