package io.trivet.rest.http;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;

/**
 * Writes a long answer in pieces, each after the one before has left. Written at once, it would be copied into buffers
 * outside the heap and stay there for as long as the client does not read.
 */
final class LargeAnswer {
    static final int PIECE = 64 << 10;

    private final HttpServerResponse response;
    private final byte[] content;
    private final Promise<Void> sent = Promise.promise();
    private int offset;

    private LargeAnswer(HttpServerResponse response, byte[] content) {
        this.response = response;
        this.content = content;
    }

    /** A client that has not read the answer within the time limit loses its connection. */
    static Future<Void> send(HttpServerRequest request, byte[] content, Vertx vertx, long limitMillis) {
        LargeAnswer answer = new LargeAnswer(request.response(), content);
        answer.response.putHeader(HttpHeaders.CONTENT_LENGTH, Integer.toString(content.length));
        long timer = vertx.setTimer(limitMillis, late -> {
            Answering.abort(request);
            answer.sent.tryFail("the client did not read its answer in time");
        });
        answer.writePieces();
        return answer.sent.future().andThen(done -> vertx.cancelTimer(timer));
    }

    private void writePieces() {
        while (content.length - offset > PIECE) {
            Future<Void> written = response.write(nextPiece());
            if (!written.succeeded()) {
                written.onSuccess(left -> writePieces()).onFailure(sent::tryFail);
                return;
            }
        }
        response.end(nextPiece()).onSuccess(sent::tryComplete).onFailure(sent::tryFail);
    }

    private Buffer nextPiece() {
        int length = Math.min(PIECE, content.length - offset);
        offset += length;
        return Buffer.buffer(length).appendBytes(content, offset - length, length);
    }
}
