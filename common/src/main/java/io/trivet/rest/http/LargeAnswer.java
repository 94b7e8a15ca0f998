package io.trivet.rest.http;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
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

    static Future<Void> send(HttpServerResponse response, byte[] content) {
        LargeAnswer answer = new LargeAnswer(response, content);
        answer.response.putHeader(HttpHeaders.CONTENT_LENGTH, Integer.toString(content.length));

        answer.writePieces();
        return answer.sent.future();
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
