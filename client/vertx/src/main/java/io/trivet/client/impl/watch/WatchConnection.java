package io.trivet.client.impl.watch;

import io.trivet.client.impl.call.CallDispatcher;
import io.trivet.client.impl.call.Problem;
import io.trivet.client.impl.call.RemoteNode;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.parsetools.RecordParser;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;

/** Reads server-sent events from one node, only a little ahead of demand. It fails when the node is silent. */
final class WatchConnection {
    static final long HEARTBEAT_MILLIS = 500;
    private static final long TICK_MILLIS = 250;
    /** An event holds a value of up to 256 KiB and its key. JSON takes up to six bytes for each of their bytes. */
    private static final int MAX_LINE_BYTES = 2 << 20;
    /** Events collect while the reader is busy, so that a reader that lags can take more of them at once. */
    private static final int READ_AHEAD_BYTES = 64 << 10;

    private final CallDispatcher client;
    private final RemoteNode node;

    private final Future<HttpClientResponse> response;
    private final long timer;
    private final Queue<Frame> frames = new ArrayDeque<>();
    private Frame partial = Frame.EMPTY;
    private Promise<Void> waiting;
    private Throwable failure;
    private boolean streaming;
    private long patienceMillis;
    private long silentTicks;
    private long bytesReadAhead;

    /** One event. Missing fields are empty. */
    record Frame(String name, String data, String id) {
        static final Frame EMPTY = new Frame("", "", "");
    }

    WatchConnection(CallDispatcher client, RemoteNode node, String uri, long patienceMillis) {
        this.client = client;
        this.node = node;
        this.patienceMillis = patienceMillis;
        timer = client.context().setPeriodic(TICK_MILLIS, id -> onTick());
        response = client.openStream(node, uri);
        response.onComplete(this::onHead, this::close);
    }

    void setPatience(long millis) {
        patienceMillis = millis;
    }

    /** Returns the HTTP status, or 0 if no response arrived. */
    int status() {
        return response.succeeded() ? response.result().statusCode() : 0;
    }

    /** Returns whether the response was an event stream. */
    boolean isStream() {
        return streaming;
    }

    /** Returns the events that have arrived. The caller removes them. */
    Queue<Frame> frames() {
        return frames;
    }

    /** Completes when {@link #frames} is not empty. An HTTP error fails with a {@link NotDoneException}. */
    Future<Void> awaitFrames() {
        if (!frames.isEmpty()) {
            return Future.succeededFuture();
        }
        if (failure != null) {
            return Future.failedFuture(failure);
        }
        bytesReadAhead = 0;
        waiting = Promise.promise();
        Future<Void> arrived = waiting.future();
        if (response.succeeded()) {
            response.result().resume();
        }
        return arrived;
    }

    private void onHead(HttpClientResponse head) {
        silentTicks = 0;
        head.exceptionHandler(this::close);
        if (head.statusCode() == 200
                && String.valueOf(head.getHeader("content-type")).startsWith("text/event-stream")) {
            RecordParser lines = RecordParser.newDelimited("\n", this::onLine)
                    .maxRecordSize(MAX_LINE_BYTES)
                    .exceptionHandler(
                            tooLong -> close(Problem.malformed(new IllegalStateException("a line exceeds 2 MiB"))
                                    .toNotDone()));
            streaming = true;
            head.handler(chunk -> {
                lines.handle(chunk);
                onChunk(chunk.length());
            });
            head.endHandler(end -> close(new IOException("the node ended the stream")));
        } else {
            readError(head);
        }
        head.resume();
    }

    private void readError(HttpClientResponse head) {
        Buffer body = Buffer.buffer();
        Runnable reject = () -> {
            Problem problem = Problem.of(head.statusCode(), body);
            close(
                    problem.isRetryable() && problem.fields().isEmpty()
                            ? new IOException(problem.detail())
                            : problem.toNotDone());
        };
        head.endHandler(end -> reject.run()).handler(chunk -> {
            if (body.appendBuffer(chunk).length() > MAX_LINE_BYTES) {
                reject.run();
            }
        });
    }

    private void onLine(Buffer bytes) {
        String line = bytes.toString().strip();
        String value = line.substring(line.indexOf(':') + 1).strip();
        if (line.startsWith("event:")) {
            partial = new Frame(value, partial.data, partial.id);
        } else if (line.startsWith("data:")) {
            partial = new Frame(partial.name, value, partial.id);
        } else if (line.startsWith("id:")) {
            partial = new Frame(partial.name, partial.data, value);
        } else if (line.isEmpty() && !partial.equals(Frame.EMPTY) && failure == null) {
            frames.add(partial);
            partial = Frame.EMPTY;
        }
    }

    private void onChunk(int length) {
        silentTicks = 0;
        bytesReadAhead += length;
        if (!frames.isEmpty()) {
            if (bytesReadAhead >= READ_AHEAD_BYTES) {
                response.result().pause();
            }
            wakeReader(null);
        }
    }

    private void wakeReader(Throwable cause) {
        Promise<Void> reader = waiting;
        waiting = null;
        if (reader != null) {
            reader.complete(null, cause);
        }
    }

    /** Silence is counted in ticks, so that a pause of this process does not count against the node. */
    private void onTick() {
        if (waiting != null && ++silentTicks * TICK_MILLIS > patienceMillis) {
            node.suspect();
            close(new IOException("no response"));
        }
    }

    void close(Throwable cause) {
        if (failure == null) {
            failure = cause;
            client.context().cancelTimer(timer);
            response.onSuccess(head -> head.request().connection().close());
            wakeReader(cause);
        }
    }
}
