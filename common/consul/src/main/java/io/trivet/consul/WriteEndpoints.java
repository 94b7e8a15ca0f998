package io.trivet.consul;

import io.trivet.consul.ConsulOperation.Verb;
import java.util.stream.Stream;
import java.util.Optional;
import java.util.Map;
import java.util.List;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.JsonArray;
import io.vertx.core.Future;
import io.trivet.http.service.RequestFieldParser;
import io.trivet.http.server.QueryParameters;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.HttpApi;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.Bytes;

/** Serves {@code PUT} and {@code DELETE} of keys, and {@code /v1/txn}. */
final class WriteEndpoints {
    private static final Map<String, Verb> PUT_VERBS = Map.of("cas", Verb.CAS, "acquire", Verb.LOCK, "release", Verb.UNLOCK);

    private final HttpApi.Services services;
    private final ConsulTransactions transactions;

    WriteEndpoints(HttpApi.Services services) {
        this.services = services;
        this.transactions = new ConsulTransactions(services);
    }

    Future<ApiResponse> put(ApiRequest request) {
        return write(request, mode(request).map(PUT_VERBS::get).orElse(Verb.SET));
    }

    Future<ApiResponse> delete(ApiRequest request) {
        return switch (mode(request).orElse("")) {
            case "recurse" -> deleteTree(request);
            case "cas" -> write(request, Verb.DELETE_CAS);
            default -> write(request, Verb.DELETE);
        };
    }

    private static Optional<String> mode(ApiRequest request) {
        return Stream.of("cas", "acquire", "release", "recurse").filter(request.query()::has).reduce((first, second) -> {
            throw ConsulFields.invalid("Send either '" + first + "' or '" + second + "'.");
        });
    }

    private Future<ApiResponse> write(ApiRequest request, Verb verb) {
        QueryParameters query = request.query();
        ConsulOperation operation = new ConsulOperation(verb, RequestFieldParser.keyFromPath(request.pathVariable()), Bytes.of(request.body()),
                ConsulFields.unsigned("flags", query.get("flags").orElse("0")),
                ConsulFields.unsigned("cas", query.get("cas").orElse("0")),
                query.get("acquire").or(() -> query.get("release")).orElse(""));
        return transactions.run(request, new ClusterAccess(services, request), List.of(operation)).map(WriteEndpoints::toBoolean);
    }

    private Future<ApiResponse> deleteTree(ApiRequest request) {
        Bytes prefix = ConsulFields.prefix(request);
        request.caller().require(prefix, new Action.Delete());
        request.caller().requireList(prefix);
        ClusterAccess cluster = new ClusterAccess(services, request);
        return cluster.list(KeySpan.of(prefix, Bytes.EMPTY), false).compose(items -> {
            ClusterAccess.requireOneTransaction(items.size());
            List<ConsulOperation> deletes = items.stream().map(item -> new ConsulOperation(Verb.DELETE, item.key(), Bytes.EMPTY, 0, 0, "")).toList();
            return deletes.isEmpty() ? Future.succeededFuture(ConsulDialect.json(200, true)) : transactions.run(request, cluster, deletes).map(WriteEndpoints::toBoolean);
        });
    }

    private static ApiResponse toBoolean(WriteDraft.Result result) {
        if (result.errors().containsValue(WriteDraft.INVALID_SESSION)) {
            throw ConsulDialect.as500(ProblemType.NO_SUCH_LEASE, WriteDraft.INVALID_SESSION);
        }
        return ConsulDialect.json(200, result.errors().isEmpty());
    }

    Future<ApiResponse> transaction(ApiRequest request) {
        ClusterAccess cluster = new ClusterAccess(services, request);
        int maxValueBytes = services.keys().settings().sizes().value();
        request.ticket().reserve(request.body().length); // The decoded values are a second copy.
        return services.parser().parse(request.body(), body -> ConsulOperationParser.parse(body, maxValueBytes))
                .compose(operations -> transactions.run(request, cluster, operations))
                .map(result -> ConsulDialect.withIndex(toResults(result), 1));
    }

    private static ApiResponse toResults(WriteDraft.Result result) {
        JsonArray list = new JsonArray();
        if (result.errors().isEmpty()) {
            result.entries().forEach(entry -> list.add(JsonObject.of("KV", entry.toJson())));
            return ApiResponse.json(200, JsonObject.of("Results", list, "Errors", null));
        }
        result.errors().forEach((position, reason) -> list.add(JsonObject.of("OpIndex", position, "What", reason)));
        return ApiResponse.json(409, JsonObject.of("Results", null, "Errors", list));
    }
}
