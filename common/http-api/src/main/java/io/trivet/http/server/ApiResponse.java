package io.trivet.http.server;

import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The response to one request, with a complete or streamed body. Instances are mutable and must not be shared. */
public final class ApiResponse {
    public static final String JSON = "application/json";
    public static final String TEXT = "text/plain; charset=utf-8";
    private static final byte[] EMPTY = new byte[0];

    private final int status;
    private final List<Header> headers = new ArrayList<>(16);
    private byte[] body = EMPTY;
    private Optional<StreamedBody> stream = Optional.empty();

    private ApiResponse(int status) {
        this.status = status;
    }

    public static ApiResponse of(int status) {
        return new ApiResponse(status);
    }

    public static ApiResponse json(int status, JsonObject body) {
        return of(status).body(JSON, body.toBuffer().getBytes());
    }

    public static ApiResponse text(int status, String body) {
        return of(status).body(TEXT, body.getBytes(StandardCharsets.UTF_8));
    }

    public ApiResponse withHeader(CharSequence name, String value) {
        headers.add(new Header(name, value));
        return this;
    }

    public ApiResponse body(String type, byte[] bytes) {
        body = bytes;
        return withHeader(HttpHeaders.CONTENT_TYPE, type);
    }

    public static ApiResponse stream(String type, StreamedBody stream) {
        ApiResponse response = of(200).withHeader(HttpHeaders.CONTENT_TYPE, type);
        // Otherwise nginx holds the stream back until its buffer is full.
        response.withHeader("X-Accel-Buffering", "no");
        response.stream = Optional.of(stream);
        return response;
    }

    public int status() {
        return status;
    }

    public List<Header> headers() {
        return headers;
    }

    public byte[] body() {
        return body;
    }

    Optional<StreamedBody> stream() {
        return stream;
    }

    boolean has(CharSequence name) {
        return header(name).isPresent();
    }

    public Optional<String> header(CharSequence name) {
        for (Header header : headers) {
            if (header.name().equals(name)) {
                return Optional.of(header.value());
            }
        }
        return Optional.empty();
    }

    public record Header(CharSequence name, String value) {}

    /** A body of unknown length that is written while the client stays connected. */
    public interface StreamedBody {
        /**
         * Starts writing. The status and headers are already set.
         *
         * @param abort closes the connection and drops its unsent bytes
         */
        void start(HttpServerResponse response, Runnable abort);

        /** Called when the client disconnects, or instead of {@link #start} for a HEAD request. */
        void close();

        /** Ends the response without sending more data, because the client has lost its access. */
        void revoke(String reason);
    }
}
