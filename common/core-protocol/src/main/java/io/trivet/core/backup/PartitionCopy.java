package io.trivet.core.backup;

import io.trivet.core.backup.BackupRequest.Step;
import io.trivet.core.backup.BackupResponse.Status;
import io.trivet.core.data.Bytes;
import io.vertx.core.Future;
import java.util.UUID;

/**
 * A gateway's progress in copying one partition. It sends one request at a time. Its futures never fail: a request
 * without a response counts as {@link Status#NOT_NOW}.
 */
final class PartitionCopy {
    private static final long NOT_STARTED = 0;

    /** A page may wait for a long scan of the database. */
    private static final int PAGE_TIMEOUT_FACTOR = 5;

    private final int partition;
    private final UUID backup;
    private final BackupTransport transport;
    private final BackupSink sink;
    private final BackupSettings settings;
    private final CopiedIntents intents;
    private long lastNumber;
    private long startedBy = NOT_STARTED;
    private long received;
    private Bytes after = Bytes.EMPTY;
    private boolean copied;
    private boolean responsive;
    private boolean inDoubt;
    private int restarts;

    PartitionCopy(
            int partition,
            UUID backup,
            BackupTransport transport,
            BackupSink sink,
            BackupSettings settings,
            CopiedIntents intents) {
        this.partition = partition;
        this.backup = backup;
        this.transport = transport;
        this.sink = sink;
        this.settings = settings;
        this.intents = intents;
    }

    /** Returns {@link Status#DONE} after the last page. */
    Future<Status> copyPage(Bytes prefix) {
        if (!isStarted()) {
            return send(new Step.Start(prefix), settings.requestTimeoutMillis()).compose(response -> {
                if (!response.isServed()) {
                    return Future.succeededFuture(response.status());
                }
                startedBy = lastNumber;
                return copyPage(prefix);
            });
        }
        long timeoutMillis = PAGE_TIMEOUT_FACTOR * settings.requestTimeoutMillis();
        return send(new Step.Copy(after, settings.pageKeys()), timeoutMillis).map(page -> {
            if (!page.values().isEmpty()) {
                after = page.values().getLast().key();
                sink.copied(partition, page.values());
            }
            inDoubt &= !page.isServed();
            copied = page.status() == Status.DONE;
            return page.status();
        });
    }

    Future<Status> takeChanges(Step.TakeChanges step) {
        return send(step, settings.requestTimeoutMillis()).map(changes -> {
            if (!changes.values().isEmpty() || !changes.deleted().isEmpty()) {
                sink.updated(partition, changes.values(), changes.deleted());
            }
            inDoubt &= !(copied && changes.isServed());
            intents.update(partition, changes);
            return changes.status();
        });
    }

    Future<Status> check() {
        return send(new Step.Check(), settings.requestTimeoutMillis()).map(BackupResponse::status);
    }

    /** A leader that misses this request ends the backup by itself after a while. */
    void end() {
        if (lastNumber > 0) {
            send(new Step.End(), settings.requestTimeoutMillis());
        }
    }

    private Future<BackupResponse> send(Step step, long timeoutMillis) {
        return transport
                .send(new BackupRequest(partition, backup, ++lastNumber, startedBy, received, step), timeoutMillis)
                .otherwise(BackupResponse.of(Status.NOT_NOW))
                .map(response -> {
                    responsive = response.isServed();
                    inDoubt |= response.status() == Status.IN_DOUBT;
                    if (responsive) {
                        received = lastNumber;
                    } else if (response.status() == Status.START_AGAIN) {
                        restart();
                    }
                    return response;
                });
    }

    private void restart() {
        sink.discard(partition);
        intents.discard(partition);
        startedBy = NOT_STARTED;
        after = Bytes.EMPTY;
        copied = false;
        restarts++;
    }

    int partition() {
        return partition;
    }

    boolean isStarted() {
        return startedBy != NOT_STARTED;
    }

    boolean isCopied() {
        return copied;
    }

    /** Whether a leader has served the last request. */
    boolean isResponsive() {
        return responsive;
    }

    /** Whether a request has met a key in doubt since the last page, or the last changes of a complete copy. */
    boolean isInDoubt() {
        return inDoubt;
    }

    boolean hasFailed() {
        return lastNumber > 0 && !responsive;
    }

    int restarts() {
        return restarts;
    }
}
