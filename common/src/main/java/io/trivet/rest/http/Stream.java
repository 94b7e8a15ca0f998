package io.trivet.rest.http;

import io.vertx.core.http.HttpServerResponse;

/** Content that comes bit by bit, for as long as the client listens. */
public interface Stream {
    /**
     * Starts the content. The header is ready.
     *
     * @param abort closes the connection and drops its unsent bytes
     */
    void begin(HttpServerResponse response, Runnable abort);

    /** The client is gone, or wanted the header only. */
    void over();
}
