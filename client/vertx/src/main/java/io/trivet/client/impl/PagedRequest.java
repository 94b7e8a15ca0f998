package io.trivet.client.impl;

import io.trivet.client.impl.call.CallDispatcher;
import io.trivet.client.impl.call.NodeRequest;
import io.trivet.client.impl.call.NodeResponse;
import io.trivet.client.impl.call.Problem;
import io.trivet.client.impl.call.RequestUri;
import io.trivet.client.impl.call.WriteCertainty;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;

/** Repeats a request with the {@code next} of each response as {@code after}, until a response has no {@code next}. */
record PagedRequest(
        CallDispatcher dispatcher, Future<Problem> abortedBy, String name, HttpMethod method, RequestUri keys) {
    /** Adds up a field of all responses. */
    Future<Long> sum(String field) {
        AtomicLong sum = new AtomicLong();
        return forEach(page -> sum.addAndGet(page.getLong(field))).map(done -> sum.get());
    }

    Future<Void> forEach(Consumer<JsonObject> onPage) {
        boolean isRead = method.equals(HttpMethod.GET);
        return from(null, isRead ? WriteCertainty.ofRead() : WriteCertainty.ofRepeatable(), page -> {
            onPage.accept(page);
            return Future.succeededFuture();
        });
    }

    Future<Void> from(String after, WriteCertainty certainty, Function<JsonObject, Future<?>> onPage) {
        RequestUri uri = new RequestUri(keys.toString()).with("after", after);
        NodeRequest<JsonObject> request = new NodeRequest<>(method, uri, NodeRequest.Kind.SLOW, NodeResponse::json);
        request.certainty = certainty;
        request.abortedBy = abortedBy;
        return dispatcher.call(name, request, null).compose(page -> {
            // After one page of a deletion, a failure cannot mean that nothing was changed.
            certainty.addDoubt();
            String next = page.getString("next");
            return onPage.apply(page)
                    .compose(done -> next == null ? Future.succeededFuture() : from(next, certainty, onPage));
        });
    }
}
