package io.trivet.consul;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.Precondition;
import io.trivet.http.HttpApi;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.Caller;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.service.RequestFieldParser;
import io.vertx.core.Future;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Serves {@code /v1/session}. */
record SessionEndpoints(HttpApi.Services services, SessionLimit limit) {
    private static final ProblemException GONE =
            new ProblemException(ProblemType.NO_SUCH_LEASE, "The session has ended. Create a new session.");

    SessionEndpoints(HttpApi.Services services) {
        this(services, new SessionLimit(services.scheduler()));
    }

    Future<ApiResponse> create(ApiRequest request) {
        ClusterAccess cluster = admit(request);
        String id = ConsulSession.newId(request.caller().user().name());
        JsonObject fields = ConsulSession.parseFields(request.body())
                .put("ID", id)
                .put("Node", services.backend().cluster().self().node().name())
                .put(ConsulSession.OWNER, request.caller().user().name());
        Action put = new Action.Put(Bytes.utf8(fields.encode()), ApiResponse.JSON, ConsulSession.ttlMillis(fields));
        audit(request, id, put);
        return limit.admit(id, cluster)
                .compose(admitted -> cluster.write(ConsulSession.keyOf(id), put, Precondition.NONE))
                .map(written -> ConsulDialect.json(200, JsonObject.of("ID", id)));
    }

    Future<ApiResponse> renew(ApiRequest request) {
        Function<ConsulSession, Action> touch = session -> new Action.Touch(ConsulSession.ttlMillis(session.fields()));
        return change(request, new Action.Touch(0), touch).map(found -> show(Stream.of(found.orElseThrow(() -> GONE))));
    }

    Future<ApiResponse> destroy(ApiRequest request) {
        Function<ConsulSession, Action> end = session ->
                new Action.Put(session.stored().value().orElseThrow(), ConsulSession.ENDED, ConsulSession.KEPT_MILLIS);
        return change(request, new Action.Delete(), end).map(ended -> ConsulDialect.json(200, true));
    }

    /** Returns empty if the session has ended before the write. */
    private Future<Optional<ConsulSession>> change(
            ApiRequest request, Action audited, Function<ConsulSession, Action> write) {
        ClusterAccess cluster = admit(request);
        String id = id(request);
        audit(request, id, audited);
        return new SessionLookup(cluster).findLive(id).compose(found -> {
            if (found.isEmpty()) {
                return Future.succeededFuture(found);
            }
            ConsulSession session = found.get();
            session.requireUsableBy(request.caller());
            return cluster.write(session.stored().key(), write.apply(session), session.whileLive())
                    .map(reply -> reply.map(written -> session));
        });
    }

    Future<ApiResponse> info(ApiRequest request) {
        return new SessionLookup(admit(request)).findLive(id(request)).map(found -> show(found.stream()));
    }

    Future<ApiResponse> list(ApiRequest request) {
        return listPage(request, Bytes.EMPTY)
                .map(first -> JsonArrayStream.respond(first, after -> listPage(request, after)))
                .map(response -> ConsulDialect.withIndex(response, 1));
    }

    private Future<JsonArrayStream.Part> listPage(ApiRequest request, Bytes after) {
        ClusterAccess cluster = admit(request);
        return cluster.page(SessionLookup.RECORDS, after, true)
                .compose(page -> new SessionLookup(cluster)
                        .findAllLive(page.items(), request.caller())
                        .map(live -> {
                            List<JsonObject> json = live.stream()
                                    .map(session -> session.toListedJson(request.caller()))
                                    .toList();
                            return new JsonArrayStream.Part(
                                    Json.encodeToBuffer(json).getBytes(), ClusterAccess.nextOf(page));
                        }));
    }

    /** Sessions are for users who may write at least one key. */
    private ClusterAccess admit(ApiRequest request) {
        Caller caller = request.caller().prefer(user -> !user.write().prefixes().isEmpty());
        List<Bytes> writable = caller.user().write().prefixes();
        caller.require(writable.isEmpty() ? Bytes.EMPTY : writable.get(0), new Action.Delete());
        return new ClusterAccess(services, request);
    }

    private static String id(ApiRequest request) {
        return RequestFieldParser.uuid(request.pathVariable())
                .orElseThrow(() -> ConsulFields.invalid("The path must end with the ID of a session."))
                .toString();
    }

    private static void audit(ApiRequest request, String id, Action action) {
        request.audit().ifPresent(line -> line.describeWrite(Bytes.utf8(id), action, Optional.empty()));
        request.audit().ifPresent(line -> line.beginChange());
    }

    private static ApiResponse show(Stream<ConsulSession> sessions) {
        return ConsulDialect.withIndex(
                ConsulDialect.json(200, sessions.map(ConsulSession::toJson).toList()), 1);
    }
}
