package io.trivet.consul;

import io.trivet.consul.ConsulOperation.Verb;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.Operation.Action;
import io.trivet.http.HttpApi;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.Caller;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.QueryParameters;
import io.trivet.http.server.RequestAudit;
import io.trivet.http.service.RequestFieldParser;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Serves {@code PUT} and {@code DELETE} of keys, and {@code /v1/txn}. */
final class WriteEndpoints {
    private static final List<String> MODES = List.of("cas", "acquire", "release", "recurse");

    private final HttpApi.Services services;

    /** The end of the last request that writes each key. Each waiting request has a connection and a deadline. */
    private final Map<Bytes, Future<Void>> lastWriters = new HashMap<>();

    WriteEndpoints(HttpApi.Services services) {
        this.services = services;
    }

    Future<ApiResponse> put(ApiRequest request) {
        return write(request, Verb.SET, Verb.CAS);
    }

    Future<ApiResponse> delete(ApiRequest request) {
        return write(request, Verb.DELETE, Verb.DELETE_CAS);
    }

    private Future<ApiResponse> write(ApiRequest request, Verb plain, Verb cas) {
        QueryParameters query = request.query();
        List<String> modes = MODES.stream().filter(query::has).toList();
        if (modes.size() > 1) {
            throw ConsulFields.invalid("Send only one of " + modes + ".");
        } else if (query.get("release").equals(Optional.of(""))) {
            throw ConsulFields.invalid("'release' needs the ID of a session.");
        } else if (query.has("recurse")) {
            return deleteTree(request);
        }
        Map<String, Verb> verbs = Map.of("cas", cas, "acquire", Verb.LOCK, "release", Verb.UNLOCK);
        ConsulOperation operation = new ConsulOperation(
                modes.isEmpty() ? plain : verbs.get(modes.get(0)),
                RequestFieldParser.keyFromPath(request.pathVariable()),
                Bytes.of(request.body()),
                ConsulFields.unsigned("flags", query.get("flags").orElse("0")),
                ConsulFields.unsigned("cas", query.get("cas").orElse("0")),
                query.get("acquire").or(() -> query.get("release")).orElse(""));
        return run(request, new ClusterAccess(services, request), List.of(operation))
                .map(WriteEndpoints::toBoolean);
    }

    private Future<ApiResponse> deleteTree(ApiRequest request) {
        Bytes prefix = ConsulFields.prefix(request);
        request.caller().require(prefix, new Action.Delete());
        request.caller().requireList(prefix);
        ClusterAccess cluster = new ClusterAccess(services, request);
        return cluster.listForTransaction(KeySpan.of(prefix, Bytes.EMPTY)).compose(items -> {
            List<ConsulOperation> deletes = items.stream()
                    .map(item -> new ConsulOperation(Verb.DELETE, item.key(), Bytes.EMPTY, 0, 0, ""))
                    .toList();
            return deletes.isEmpty()
                    ? Future.succeededFuture(ConsulDialect.json(200, true))
                    : run(request, cluster, deletes).map(WriteEndpoints::toBoolean);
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
        request.ticket().count(request.body().length); // The decoded values are a second copy.
        return services.parser()
                .parse(request.body(), body -> ConsulOperation.parseAll(body, maxValueBytes))
                .compose(operations -> operations.isEmpty()
                        ? Future.failedFuture(ConsulFields.invalid("A transaction needs an operation."))
                        : run(request, cluster, operations))
                .map(result -> ConsulDialect.withIndex(toResults(result), 1));
    }

    private static ApiResponse toResults(WriteDraft.Result result) {
        JsonArray list = new JsonArray();
        if (result.errors().isEmpty()) {
            result.entries()
                    .forEach(entry -> list.add(JsonObject.of("KV", entry.shown().toJson())));
            return ApiResponse.json(200, JsonObject.of("Results", list, "Errors", null));
        }
        result.errors().forEach((position, reason) -> list.add(JsonObject.of("OpIndex", position, "What", reason)));
        return ApiResponse.json(409, JsonObject.of("Results", null, "Errors", list));
    }

    private Future<WriteDraft.Result> run(ApiRequest request, ClusterAccess cluster, List<ConsulOperation> operations) {
        Caller caller = request.caller();
        operations.forEach(operation -> caller.require(operation.key(), operation.action()));
        List<RequestAudit> lines =
                request.audit().map(audit -> beginAudit(audit, operations)).orElse(List.of());
        List<Bytes> written = operations.stream()
                .filter(ConsulOperation::isWrite)
                .map(ConsulOperation::key)
                .toList();
        Optional<Bytes> firstKey = written.stream().min(Bytes::compareTo);
        Supplier<Future<WriteDraft.Result>> attempts = () -> WriteDraft.run(operations, cluster, caller);
        Supplier<Future<WriteDraft.Result>> work = () -> services.keys()
                .calls()
                .withWrites(caller, operations.size(), written.stream(), cluster.millisLeft(), attempts);
        return firstKey.map(key -> afterOtherWriters(key, caller, cluster, work))
                .orElseGet(work)
                .andThen(result -> lines.forEach(line -> finishAudit(line, result)));
    }

    /** Only one of several concurrent attempts on a key could succeed, so they queue (rule writers-take-turns). */
    private <T> Future<T> afterOtherWriters(Bytes key, Caller caller, ClusterAccess cluster, Supplier<Future<T>> work) {
        Promise<Void> finished = Promise.promise();
        Future<Void> earlier = lastWriters.getOrDefault(key, Future.succeededFuture());
        lastWriters.put(key, finished.future());
        boolean waits = !earlier.isComplete();
        if (waits) {
            caller.turn().leave();
        }
        Future<T> written = earlier.compose(
                turn -> waits ? services.keys().calls().inNewTurn(caller, cluster.millisLeft(), work) : work.get());
        return written.andThen(result -> {
            if (!lastWriters.remove(key, finished.future())) {
                // A direct call would overflow the stack if many writers fail at once.
                services.scheduler().runAtEndOfTurn(finished::complete);
            }
        });
    }

    private static List<RequestAudit> beginAudit(RequestAudit request, List<ConsulOperation> operations) {
        List<RequestAudit> lines = new ArrayList<>();
        for (int i = 0; i < operations.size(); i++) {
            ConsulOperation operation = operations.get(i);
            if (operation.isWrite()) {
                RequestAudit line = operations.size() == 1 ? request : request.forOperation(i);
                lines.add(line.describeWrite(operation.key(), operation.action(), Optional.empty()));
            }
        }
        lines.forEach(RequestAudit::beginChange);
        return lines;
    }

    private static void finishAudit(RequestAudit line, AsyncResult<WriteDraft.Result> result) {
        if (result.succeeded() && result.result().errors().isEmpty()) {
            line.succeed(200);
        } else {
            line.fail(result.failed() ? result.cause() : new ProblemException(ProblemType.PRECONDITION_FAILED, ""));
        }
    }
}
