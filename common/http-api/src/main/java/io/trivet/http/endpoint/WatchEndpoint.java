package io.trivet.http.endpoint;

import static io.trivet.http.server.ProblemException.malformedParameter;

import io.trivet.core.Scheduler;
import io.trivet.core.data.Bytes;
import io.trivet.core.watch.WatchCursor;
import io.trivet.core.watch.WatchFilter;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.backend.WatchService;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.Route.Endpoint;
import io.trivet.http.service.ListParameters;
import io.trivet.http.service.RequestFieldParser;
import io.trivet.http.service.RereadLoop;
import io.trivet.memory.MemoryBudget;
import io.vertx.core.Future;
import java.util.Optional;

/** Serves {@code GET /v1/watch}, which streams the changes under a prefix as server-sent events. */
public final class WatchEndpoint implements Endpoint {
    private static final String LAST_EVENT_ID = "Last-Event-ID";
    private static final String ACCEPT = "Accept";
    private static final String EVENT_STREAM = "text/event-stream";

    private final WatchService watchService;
    private final ClusterInfo cluster;
    private final EventEncoder encoder = new EventEncoder();
    private final EventStreamGroup streams;

    public WatchEndpoint(WatchService watchService, ClusterInfo cluster, Scheduler scheduler, MemoryBudget memory) {
        this.cluster = cluster;
        this.streams = new EventStreamGroup(scheduler, memory);
        this.watchService = watchService;
    }

    @Override
    public Future<ApiResponse> serve(ApiRequest request) {
        WatchFilter filter = new WatchFilter(
                Bytes.utf8(request.query().get("prefix").orElse("")), ListParameters.flag(request.query(), "values"));
        request.caller().requireList(filter.prefix());
        Optional<Long> heartbeat = request.query().get("heartbeat").map(RequestFieldParser::heartbeatMillis);
        Optional<String> refusal = watchService.readiness().refusal();
        if (refusal.isPresent()) {
            return Future.succeededFuture(refuse(request, refusal.get()));
        }
        EventStream stream = new EventStream(encoder, streams, watchService.backlogBytes());
        stream.subscribed(watchService
                .watch(request.caller().user().name(), filter, since(request), stream)
                .orElseThrow(() -> RereadLoop.cannotWatch(watchService)));
        heartbeat.ifPresent(millis -> streams.keepAlive(stream, millis));
        return Future.succeededFuture(ApiResponse.stream(EVENT_STREAM, stream));
    }

    /** A browser's {@code EventSource} gives up for good after a 503, but connects again after a stream has ended. */
    private static ApiResponse refuse(ApiRequest request, String detail) {
        if (request.header(ACCEPT).filter(EVENT_STREAM::equals).isEmpty()) {
            throw new ProblemException(ProblemType.UNAVAILABLE, detail);
        }
        return ApiResponse.of(200).body(EVENT_STREAM, EventEncoder.refusal(detail));
    }

    private Optional<WatchCursor> since(ApiRequest request) {
        int partitions = cluster.map().map(map -> map.partitions().size()).orElse(0);
        return request.header(LAST_EVENT_ID)
                .or(() -> request.query().get("since"))
                .filter(id -> !id.isEmpty())
                .map(id -> WatchCursor.decode(id, partitions).orElseThrow(WatchEndpoint::invalidEventId));
    }

    private static ProblemException invalidEventId() {
        return malformedParameter(
                "The event id is not valid. Send the last id unchanged, or omit it to watch from now on.");
    }
}
