package io.trivet.http.endpoint;

import io.trivet.core.Scheduler;
import io.trivet.core.data.Bytes;
import io.trivet.core.watch.WatchCursor;
import io.trivet.core.watch.WatchCursorCodec;
import io.trivet.core.watch.WatchFilter;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.backend.WatchService;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.Route;
import io.trivet.http.service.ListParameters;
import io.trivet.memory.MemoryBudget;
import io.vertx.core.Future;
import java.util.Optional;

/** {@code GET /v1/watch}: every change under a prefix, as server-sent events. */
public final class WatchEndpoint implements Route.Endpoint {
    private static final String LAST_EVENT_ID = "Last-Event-ID";

    private final WatchService watching;
    private final ClusterInfo cluster;
    private final EventEncoder encoder = new EventEncoder();
    private final EventStreamGroup streams;

    public WatchEndpoint(WatchService watching, ClusterInfo cluster, Scheduler timing, MemoryBudget memory) {
        this.cluster = cluster;
        this.streams = new EventStreamGroup(timing, memory);
        this.watching = watching;
    }

    @Override
    public Future<ApiResponse> serve(ApiRequest call) {
        WatchFilter filter = new WatchFilter(
                Bytes.utf8(call.query().get("prefix").orElse("")),
                call.query().get("values").map(ListParameters::parseValuesFlag).orElse(false));
        EventStream stream = new EventStream(encoder, streams, watching.backlogBytes());
        stream.subscribed(
                watching.watchers().watch(filter, since(call), stream).orElseThrow(WatchEndpoint::cannotWatch));
        return Future.succeededFuture(ApiResponse.stream("text/event-stream", stream));
    }

    private Optional<WatchCursor> since(ApiRequest call) {
        int partitions = cluster.map().map(map -> map.partitions().size()).orElse(0);
        return call.header(LAST_EVENT_ID)
                .or(() -> call.query().get("since"))
                .filter(id -> !id.isEmpty())
                .map(id -> WatchCursorCodec.decode(id, partitions).orElseThrow(WatchEndpoint::invalidEventId));
    }

    private static ProblemException invalidEventId() {
        return new ProblemException(
                ProblemType.MALFORMED_PARAMETER,
                "This is no id of an event: send the last one as it was, or none to begin anew.");
    }

    static ProblemException cannotWatch() {
        return new ProblemException(
                ProblemType.OVERLOADED,
                "As many watch here as may (MAX_WATCHERS), or this node has not found the cluster yet. Try again after"
                        + " a while, or at another node.");
    }
}
