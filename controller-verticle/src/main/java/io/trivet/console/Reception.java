package io.trivet.console;

import io.trivet.http.server.AccessGuard;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.QueryParameters;
import io.trivet.http.server.RequestTarget;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets in those that the HTTP interface lets in, and answers in its way. */
final class Reception {
    private static final Logger LOG = LoggerFactory.getLogger(Reception.class);

    private final AccessGuard guard;

    Reception(AccessGuard guard) {
        this.guard = guard;
    }

    /** For whoever may call. */
    Handler<RoutingContext> guarded(Handler<RoutingContext> handler) {
        return context -> {
            try {
                guard.check(
                        context.request(), RequestTarget.parse(context.request().uri()), false);
                handler.handle(context);
            } catch (RuntimeException refused) {
                refuse(context, refused);
            }
        };
    }

    /** The same, with JSON for an answer. */
    Handler<RoutingContext> json(Function<QueryParameters, Future<JsonObject>> answer) {
        return guarded(context -> answer.apply(QueryParameters.parse(
                        RequestTarget.parse(context.request().uri()).query()))
                .onSuccess(json -> send(context, ApiResponse.json(200, json)))
                .onFailure(failure -> refuse(context, failure)));
    }

    private static void refuse(RoutingContext context, Throwable failure) {
        if (failure instanceof ProblemException refusal) {
            send(context, refusal.toResponse());
        } else {
            LOG.error("a request of the console failed by a mistake in the server", failure);
            send(
                    context,
                    new ProblemException(ProblemType.INTERNAL_ERROR, "A mistake in the server: its log says more.")
                            .toResponse());
        }
    }

    static void send(RoutingContext context, ApiResponse answer) {
        context.response().setStatusCode(answer.status());
        answer.headers().forEach(header -> context.response().headers().add(header.name(), header.value()));
        context.response()
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                .putHeader("X-Content-Type-Options", "nosniff")
                .end(Buffer.buffer(answer.body()));
    }
}
