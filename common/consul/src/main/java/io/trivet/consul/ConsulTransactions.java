package io.trivet.consul;

import java.util.function.Supplier;
import java.util.Optional;
import java.util.Map;
import java.util.List;
import java.util.HashMap;
import java.util.ArrayList;
import io.vertx.core.Promise;
import io.vertx.core.Future;
import io.vertx.core.AsyncResult;
import io.trivet.http.service.RequestFieldParser;
import io.trivet.http.server.RequestAudit;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.Caller;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.HttpApi;
import io.trivet.core.data.Bytes;

/** Runs the transactions of one event loop: checks permissions, repeats a {@link WriteDraft}, and audits it. */
final class ConsulTransactions {
    private final HttpApi.Services services;

    /** The end of the last request that writes each key. Each waiting request has a connection and a deadline. */
    private final Map<Bytes, Future<Void>> lastWriters = new HashMap<>();

    ConsulTransactions(HttpApi.Services services) {
        this.services = services;
    }

    Future<WriteDraft.Result> run(ApiRequest request, ClusterAccess cluster, List<ConsulOperation> operations) {
        Caller caller = request.caller();
        operations.forEach(operation -> caller.require(operation.key(), operation.action()));
        List<RequestAudit> lines = request.audit().map(audit -> beginAudit(audit, operations)).orElse(List.of());
        Supplier<Future<WriteDraft.Result>> work = () -> services.keys().calls().withOperations(caller, operations.size(), cluster.millisLeft(), () -> attempt(request, cluster, operations));
        Optional<Bytes> firstKey = operations.stream().filter(ConsulOperation::isWrite).map(ConsulOperation::key).min(Bytes::compareTo);
        return refuseSharedLocks(cluster, operations)
                .compose(allowed -> firstKey.map(key -> afterOtherWriters(key, caller, work)).orElseGet(work))
                .andThen(result -> lines.forEach(line -> finishAudit(line, result)));
    }

    private static Future<Void> refuseSharedLocks(ClusterAccess cluster, List<ConsulOperation> operations) {
        if (operations.stream().noneMatch(ConsulOperation::isLock)) {
            return Future.succeededFuture();
        }
        return cluster.sitePlan().map(plan -> {
            if (operations.stream().anyMatch(each -> each.isLock() && plan.prefixOf(each.key()).isPresent())) {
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

    private Future<WriteDraft.Result> attempt(ApiRequest request, ClusterAccess cluster, List<ConsulOperation> operations) {
        List<String> lockers = operations.stream().filter(ConsulOperation::isLock).map(ConsulOperation::session)
                .filter(id -> RequestFieldParser.uuid(id).isPresent()).toList();
        SessionLookup sessions = new SessionLookup(cluster);
        return sessions.readWithHolders(() -> cluster.readAll(WriteDraft.keysToRead(operations)), lockers)
                .compose(read -> new WriteDraft(operations, read, sessions, request.caller().user()).commit(cluster))
                .compose(result -> result.map(Future::succeededFuture).orElseGet(() -> attempt(request, cluster, operations)));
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
