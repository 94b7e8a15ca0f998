package io.trivet.client.impl;

import io.trivet.client.BackupDownload;
import io.trivet.client.impl.call.CallDispatcher;
import io.trivet.client.impl.call.FailedAttempts;
import io.trivet.client.impl.call.Problem;
import io.trivet.client.impl.call.RemoteNode;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import java.io.IOException;

/** Implements {@link BackupDownload}. Its state belongs to the client's event loop. */
final class BackupConnection implements BackupDownload {
    private static final String CONTENT_TYPE = "application/vnd.trivet.backup-stream";
    private static final int MAX_UNREAD_BYTES = 1 << 20;

    /** A node sends a frame at least once a second. */
    private static final long SILENCE_MILLIS = 10_000;

    private final CallDispatcher client;
    private final RemoteNode node;
    private HttpClientResponse response;
    private Buffer unread = Buffer.buffer();
    private Promise<Buffer> reader;
    private long silenceTimer;
    private boolean ended;
    private Problem failure;

    BackupConnection(CallDispatcher client, RemoteNode node) {
        this.client = client;
        this.node = node;
    }

    Future<BackupDownload> open(String uri) {
        return client.openStream(node, uri).compose(this::onHead, cause -> {
            onBroken(cause);
            return Future.failedFuture(failure.toNotDone());
        });
    }

    private Future<BackupDownload> onHead(HttpClientResponse head) {
        response = head;
        head.exceptionHandler(this::onBroken).handler(this::onChunk).endHandler(end -> {
            ended = true;
            answerReader();
        });
        if (head.statusCode() == 200
                && String.valueOf(head.getHeader("content-type")).startsWith(CONTENT_TYPE)) {
            return Future.succeededFuture(this);
        }
        return readRefusal(Buffer.buffer()).onComplete(refused -> close());
    }

    private Future<BackupDownload> readRefusal(Buffer body) {
        return read().compose(bytes -> bytes.length() > 0
                        && body.appendBuffer(bytes).length() < MAX_UNREAD_BYTES
                ? readRefusal(body)
                : Future.failedFuture(Problem.of(response.statusCode(), body).toNotDone()));
    }

    @Override
    public Future<Buffer> read() {
        Promise<Buffer> result = client.callerPromise();
        client.context().emit(now -> {
            reader = result;
            silenceTimer =
                    client.context().setTimer(SILENCE_MILLIS, id -> onBroken(new IOException("no response for 10 s")));
            answerReader();
            response.resume();
        });
        return result.future();
    }

    private void onChunk(Buffer chunk) {
        if (unread.appendBuffer(chunk).length() >= MAX_UNREAD_BYTES) {
            response.pause();
        }
        answerReader();
    }

    private void onBroken(Throwable cause) {
        if (failure == null && !ended) {
            node.suspect();
            end(Problem.local(
                    Problem.UNREACHABLE,
                    node.url() + ": " + FailedAttempts.unreachable(cause).detail() + "."));
        }
    }

    private void answerReader() {
        if (reader == null || unread.length() == 0 && !ended && failure == null) {
            return;
        }
        client.context().cancelTimer(silenceTimer);
        Promise<Buffer> waiting = reader;
        Buffer bytes = unread;
        reader = null;
        unread = Buffer.buffer();
        if (bytes.length() > 0 || ended) {
            waiting.complete(bytes);
        } else {
            waiting.fail(failure.toNotDone());
        }
    }

    @Override
    public void close() {
        client.context().emit(now -> end(Problem.local("closed", "The download is closed.")));
    }

    private void end(Problem problem) {
        failure = problem;
        if (response != null) {
            response.request().connection().close();
        }
        answerReader();
    }
}
