package io.trivet.client.impl.call;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.RequestOptions;
import java.io.IOException;
import java.util.function.Supplier;

/** One HTTP request and its response. It has no timeout of its own, so its owner must abort it. */
final class NodeExchange {
    private final ConnectionPool pool;
    private final Supplier<RequestOptions> head;
    private final Buffer body;
    private final int maxResponseBytes;
    private final Promise<NodeResponse> result = Promise.promise();
    private HttpClientConnection connection;
    private Buffer received;
    private boolean sent;

    /**
     * @param head is called once there is a connection, so that the request's timeout and idempotency key are fresh
     * @param body null for a request without a body
     */
    NodeExchange(ConnectionPool pool, Supplier<RequestOptions> head, Buffer body, int maxResponseBytes) {
        this.pool = pool;
        this.head = head;
        this.body = body;
        this.maxResponseBytes = maxResponseBytes;
    }

    Future<NodeResponse> start() {
        pool.acquire(this);
        return result.future();
    }

    /** Returns whether the request may have reached the node. */
    boolean wasSent() {
        return sent;
    }

    void sendOn(HttpClientConnection acquired) {
        connection = acquired;
        try {
            connection.request(head.get()).onComplete(this::write, this::abort);
        } catch (RuntimeException failure) {
            abort(failure);
        }
    }

    private void write(HttpClientRequest request) {
        // The response fails too. Without this handler, Vert.x would also log the failure as an error.
        request.exceptionHandler(reportedByResponse -> {});
        if (!result.future().isComplete()) {
            sent = true;
            (body == null ? request.send() : request.send(body)).onComplete(this::read, this::abort);
        }
    }

    private void read(HttpClientResponse response) {
        response.exceptionHandler(this::abort).handler(this::append).endHandler(end -> complete(response));
    }

    private void append(Buffer chunk) {
        if (chunk.length() > maxResponseBytes - (received == null ? 0 : received.length())) {
            abort(new TooLargeException(maxResponseBytes));
        } else {
            received = received == null ? chunk : received.appendBuffer(chunk);
        }
    }

    private void complete(HttpClientResponse response) {
        if (result.future().isComplete()) {
            return;
        }
        NodeResponse complete = new NodeResponse(
                response.statusCode(), response.headers(), received == null ? Buffer.buffer(0) : received);
        pool.release(connection, complete);
        result.tryComplete(complete);
    }

    /** Fails the exchange. A request that was not sent by now is never sent. */
    void abort(Throwable cause) {
        pool.withdraw(this);
        if (result.tryFail(cause) && connection != null) {
            connection.close();
        }
    }

    /** Another node would send the same response, so a retry is useless. */
    static final class TooLargeException extends IOException {
        TooLargeException(int limit) {
            super("The response exceeds " + limit + " bytes. Ask for less, or raise the option 'maxResponseBytes'.");
        }
    }
}
