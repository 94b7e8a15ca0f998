package io.trivet.http.endpoint;

import io.trivet.core.Scheduler;
import io.trivet.core.backup.BackupDriver;
import io.trivet.core.backup.BackupSink;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.ListedKey;
import io.trivet.core.link.LinkException;
import io.trivet.core.sharing.Version;
import io.trivet.http.server.ApiResponse;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one backup, and writes its rows to the client as frames. docs/internals/backups.md describes the bytes. The
 * backup goes on only as fast as the client reads.
 */
final class BackupStream implements ApiResponse.StreamedBody, BackupSink {
    private static final Logger LOG = LoggerFactory.getLogger(BackupStream.class);
    private static final long PROGRESS_MILLIS = 500;

    /** The bytes of an entry besides its key, type and value. */
    private static final int ENTRY_BYTES = 24;

    /** This bit in the length of an entry's type says that versions follow the value. */
    private static final int HAS_VERSIONS = 0x8000;

    private final JsonObject header;
    private final BackupDriver driver;
    private final Supplier<Future<JsonObject>> sites;
    private final Scheduler scheduler;
    private final Runnable onClosed;
    private Optional<HttpServerResponse> response = Optional.empty();
    private Future<Void> lastWrite = Future.succeededFuture();
    private boolean closed;

    /** @param sites is asked last, so that an unavailable partition delays the stream and not its start */
    BackupStream(
            JsonObject header,
            Function<BackupSink, BackupDriver> driver,
            Supplier<Future<JsonObject>> sites,
            Scheduler scheduler,
            Runnable onClosed) {
        this.sites = sites;
        this.header = header;
        this.driver = driver.apply(this);
        this.scheduler = scheduler;
        this.onClosed = onClosed;
    }

    @Override
    public void start(HttpServerResponse httpResponse, Runnable abort) {
        response = Optional.of(httpResponse);
        write('H', header);
        reportProgress();
        driver.run()
                .onComplete(result -> sites.get().onComplete(facts -> succeed(result, facts), this::fail), this::fail);
    }

    private void reportProgress() {
        if (!closed) {
            write('P', new JsonObject().put("copied_partitions", driver.copiedPartitions()));
            scheduler.schedule(PROGRESS_MILLIS, this::reportProgress);
        }
    }

    private void succeed(BackupDriver.Result result, JsonObject facts) {
        String moment = Instant.ofEpochMilli(result.momentMillis()).toString();
        LOG.info("Sent a backup of the moment {}. Holds on writes: {}", moment, result.holds());
        end(
                'E',
                new JsonObject()
                        .put("moment", moment)
                        .put("holds", result.holds())
                        .mergeIn(facts));
    }

    private void fail(Throwable cause) {
        if (cause instanceof BackupDriver.FailedException || cause instanceof LinkException) {
            LOG.warn("A backup has failed. {}", cause.getMessage());
        } else if (!closed && lastWrite.succeeded()) {
            LOG.error("A backup has failed with an internal error. Please report this as a bug.", cause);
        }
        end('F', new JsonObject().put("detail", String.valueOf(cause.getMessage())));
    }

    @Override
    public void revoke(String reason) {
        end('F', new JsonObject().put("detail", reason));
    }

    private void end(char type, JsonObject payload) {
        write(type, payload);
        Optional<HttpServerResponse> open = response;
        close();
        open.ifPresent(HttpServerResponse::end);
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            response = Optional.empty();
            onClosed.run();
        }
    }

    /** The connection fails its writes if the client reads nothing for too long. */
    @Override
    public Future<Void> ready() {
        return closed ? Future.failedFuture("the client has disconnected") : lastWrite;
    }

    @Override
    public void copied(int partition, List<ListedKey> values) {
        writeEntries('C', partition, values, List.of());
    }

    @Override
    public void updated(int partition, List<ListedKey> values, List<Bytes> deleted) {
        writeEntries('U', partition, values, deleted);
    }

    @Override
    public void discard(int partition) {
        writeEntries('R', partition, List.of(), List.of());
    }

    private void writeEntries(char type, int partition, List<ListedKey> values, List<Bytes> deleted) {
        int expectedBytes = values.stream()
                .mapToInt(item -> ENTRY_BYTES
                        + item.key().length()
                        + item.metadata().contentType().length()
                        + item.size()
                        + item.shared().length())
                .sum();
        Buffer frame = newFrame(type, expectedBytes).appendInt(partition);
        for (ListedKey item : values) {
            List<Version> versions = Version.allOf(item);
            appendShort(frame, item.key().array()).appendLong(item.version());
            appendValue(frame, item.expiresAt(), item.content(), !versions.isEmpty());
            if (!versions.isEmpty()) {
                appendVersions(frame, versions);
            }
        }
        deleted.forEach(key -> appendShort(frame, key.array()).appendLong(0));
        write(frame);
    }

    private static void appendVersions(Buffer frame, List<Version> versions) {
        frame.appendUnsignedShort(versions.size());
        for (int i = 0; i < versions.size(); i++) {
            Version version = versions.get(i);
            appendShort(frame, version.site().toString().getBytes(StandardCharsets.UTF_8))
                    .appendLong(version.count())
                    .appendLong(version.writtenAt());
            if (i > 0) {
                appendValue(frame, version.expiresAt(), version.value(), false);
            }
        }
    }

    private static void appendValue(Buffer frame, long expiresAt, KeyState.Content.Value value, boolean hasVersions) {
        byte[] typeBytes = value.mediaType().getBytes(StandardCharsets.UTF_8);
        frame.appendLong(expiresAt == KeyState.NEVER ? 0 : expiresAt)
                .appendUnsignedShort(typeBytes.length | (hasVersions ? HAS_VERSIONS : 0))
                .appendBytes(typeBytes)
                .appendInt(value.length())
                .appendBytes(value.bytes().array());
    }

    private static Buffer appendShort(Buffer frame, byte[] bytes) {
        return frame.appendUnsignedShort(bytes.length).appendBytes(bytes);
    }

    private void write(char type, JsonObject payload) {
        write(newFrame(type, 0).appendBuffer(payload.toBuffer()));
    }

    private static Buffer newFrame(char type, int expectedBytes) {
        return Buffer.buffer(expectedBytes + ENTRY_BYTES)
                .appendByte((byte) type)
                .appendInt(0);
    }

    private void write(Buffer frame) {
        frame.setInt(1, frame.length() - 1 - Integer.BYTES);
        response.ifPresent(open -> lastWrite = open.write(frame));
    }
}
