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
import java.util.stream.Stream;

/** Serves {@code PUT} and {@code DELETE} of keys, and {@code /v1/txn}. */
final class WriteEndpoints {
    private static final Map<String, Verb> PUT_VERBS =
            Map.of("cas", Verb.CAS, "acquire", Verb.LOCK, "release", Verb.UNLOCK);

    private final HttpApi.Services services;

    /** The end of the last request that writes each key. Each waiting request has a connection and a deadline. */
    private final Map<Bytes, Future<Void>> lastWriters = new HashMap<>();

    WriteEndpoints(HttpApi.Services services) {
        this.services = services;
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
        return Stream.of("cas", "acquire", "release", "recurse")
                .filter(request.query()::has)
                .reduce((first, second) -> {
                    throw ConsulFields.invalid("Send either '" + first + "' or '" + second + "'.");
                });
    }

    private Future<ApiResponse> write(ApiRequest request, Verb verb) {
        QueryParameters query = request.query();
        ConsulOperation operation = new ConsulOperation(
                verb,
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
        return cluster.list(KeySpan.of(prefix, Bytes.EMPTY), false).compose(items -> {
            ClusterAccess.requireOneTransaction(items.size());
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
        request.ticket().reserve(request.body().length); // The decoded values are a second copy.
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
            result.entries().forEach(entry -> list.add(JsonObject.of("KV", entry.toJson())));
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
        Supplier<Future<WriteDraft.Result>> work = () -> services.keys()
                .calls()
                .withOperations(
                        caller, operations.size(), cluster.millisLeft(), () -> attempt(request, cluster, operations));
        Optional<Bytes> firstKey = operations.stream()
                .filter(ConsulOperation::isWrite)
                .map(ConsulOperation::key)
                .min(Bytes::compareTo);
        return refuseSharedLocks(cluster, operations)
                .compose(allowed -> firstKey.map(key -> afterOtherWriters(key, caller, work))
                        .orElseGet(work))
                .andThen(result -> lines.forEach(line -> finishAudit(line, result)));
    }

    private static Future<Void> refuseSharedLocks(ClusterAccess cluster, List<ConsulOperation> operations) {
        if (operations.stream().noneMatch(ConsulOperation::isLock)) {
            return Future.succeededFuture();
        }
        return cluster.sitePlan().map(plan -> {
            if (operations.stream()
                    .anyMatch(each -> each.isLock() && plan.prefixOf(each.key()).isPresent())) {
                throw ConsulFields.invalid("A session belongs to one site. Lock a key that the sites do not share.");
            }
            return null;
        });
    }

    /** Of all attempts that run together on one key, only one could succeed. So they take turns (K6). */
    private <T> Future<T> afterOtherWriters(Bytes key, Caller caller, Supplier<Future<T>> work) {
        Promise<Void> finished = Promise.promise();
        Future<Void> earlier = lastWriters.getOrDefault(key, Future.succeededFuture());
        lastWriters.put(key, finished.future());
        if (!earlier.isComplete()) {
            caller.turn().leave();
        }
        return earlier.compose(turn -> work.get()).andThen(result -> {
            if (!lastWriters.remove(key, finished.future())) {
                // A direct call would overflow the stack if many writers fail at once.
                services.scheduler().runAtEndOfTurn(finished::complete);
            }
        });
    }

    private Future<WriteDraft.Result> attempt(
            ApiRequest request, ClusterAccess cluster, List<ConsulOperation> operations) {
        List<String> lockers = operations.stream()
                .filter(ConsulOperation::isLock)
                .map(ConsulOperation::session)
                .filter(id -> RequestFieldParser.uuid(id).isPresent())
                .toList();
        SessionLookup sessions = new SessionLookup(cluster);
        return sessions.readWithHolders(() -> cluster.readAll(WriteDraft.keysToRead(operations)), lockers)
                .compose(read -> new WriteDraft(
                                operations, read, sessions, request.caller().user())
                        .commit(cluster))
                .compose(result ->
                        result.map(Future::succeededFuture).orElseGet(() -> attempt(request, cluster, operations)));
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
