package io.trivet.consul;

import io.trivet.core.FutureSequence;
import io.trivet.core.data.Bytes;
import io.trivet.http.server.ApiResponse;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends one JSON array in parts. It reads the next part only when the connection has taken the last part. */
final class JsonArrayStream implements ApiResponse.StreamedBody {
    private static final Logger LOG = LoggerFactory.getLogger(JsonArrayStream.class);
    private static final int BRACKETS = "[]".length();

    private final Function<Bytes, Future<Part>> readAfter;
    private Optional<Part> unsent;
    private String separator = "";
    private Runnable abort = () -> {};
    private boolean isClosed;

    /** @param next the key after which the next part starts */
    record Part(byte[] array, Optional<Bytes> next) {}

    private JsonArrayStream(Part first, Function<Bytes, Future<Part>> readAfter) {
        this.unsent = Optional.of(first);
        this.readAfter = readAfter;
    }

    static ApiResponse respond(Part first, Function<Bytes, Future<Part>> readAfter) {
        return first.next.isEmpty()
                ? ApiResponse.of(200).body(ApiResponse.JSON, first.array)
                : ApiResponse.stream(ApiResponse.JSON, new JsonArrayStream(first, readAfter));
    }

    @Override
    public void start(HttpServerResponse response, Runnable abortConnection) {
        abort = abortConnection;
        Part first = unsent.orElseThrow();
        unsent = Optional.empty(); // A slow client must hold only the bytes that its connection counts.
        response.write("[");
        send(first, response)
                .compose(next -> FutureSequence.repeat(
                        next.orElseThrow(), after -> readAfter.apply(after).compose(read -> send(read, response))))
                .compose(sent -> response.end("]"))
                .onFailure(cause -> revoke(cause.getMessage()));
    }

    private Future<Optional<Bytes>> send(Part part, HttpServerResponse response) {
        if (isClosed) {
            return Future.failedFuture("The client has left.");
        } else if (part.array.length == BRACKETS) {
            return Future.succeededFuture(part.next);
        }
        Buffer elements = Buffer.buffer(separator).appendBytes(part.array, 1, part.array.length - BRACKETS);
        separator = ",";
        return response.write(elements).map(part.next);
    }

    @Override
    public void close() {
        isClosed = true;
    }

    /** The status has been sent, so only a broken connection tells the client that its list is incomplete. */
    @Override
    public void revoke(String reason) {
        if (!isClosed) {
            LOG.warn("A long list on CONSUL_PORT has failed, so its client must ask again: {}", reason);
            close();
            abort.run();
        }
    }
}
