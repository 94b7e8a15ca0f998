package io.trivet.http.endpoint;

import io.trivet.auth.Privilege;
import io.trivet.auth.User;
import io.trivet.core.Scheduler;
import io.trivet.core.backup.BackupDriver;
import io.trivet.core.backup.BackupRequest;
import io.trivet.core.backup.BackupSettings;
import io.trivet.core.backup.BackupSink;
import io.trivet.core.backup.FencingFloor;
import io.trivet.core.backup.PartitionMetadataUpdate;
import io.trivet.core.data.Bytes;
import io.trivet.core.limit.Limit;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.core.sharing.SitePlan;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.upgrade.Release;
import io.trivet.http.backend.Backend;
import io.trivet.http.backend.TelemetrySource;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.service.ClusterLookup;
import io.trivet.http.service.RequestFieldParser;
import io.trivet.http.site.SiteAccess;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;

/** Serves the requests of {@code trivet backup} and {@code trivet restore}. */
public record BackupEndpoints(Backend backend, Scheduler scheduler, NodeState state) {
    private static final String STREAM_TYPE = "application/vnd.trivet.backup-stream";
    private static final String PLAN_VERSION = "plan_version";
    private static final int MAX_RUNNING = 2;
    private static final long RESTORE_TIMEOUT_MILLIS = 20_000;

    /** The backups of one node. Any event loop may use it. */
    public static final class NodeState {
        private final Limit running;
        private volatile long lastSuccessSeconds;

        public NodeState(LimitRegistry limits) {
            this.running = limits.open(LimitName.HTTP_BACKUPS, MAX_RUNNING);
        }

        public void registerMetrics(TelemetrySource telemetry) {
            telemetry.gauge(
                    "backup.last.success.timestamp.seconds",
                    "When a complete backup was last reported to this node; 0 if none since its start",
                    () -> lastSuccessSeconds);
        }
    }

    public Future<ApiResponse> backUp(ApiRequest request) {
        Bytes prefix = Bytes.utf8(request.query().get("prefix").orElse(""));
        request.caller().requireList(prefix);
        ClusterMap map = ClusterLookup.requireMap(backend.cluster());
        int partitions = map.partitions().size();
        JsonObject header = new JsonObject()
                .put("cluster_id", map.clusterId().toString())
                .put("partitions", partitions)
                .put("release", Release.OWN.name());
        Function<BackupSink, BackupDriver> driver = sink -> new BackupDriver(
                UUID.randomUUID(), prefix, partitions, backend.backups(), sink, scheduler, BackupSettings.DEFAULTS);
        if (!state.running.tryTake(1)) {
            throw ProblemException.overloaded(
                    state.running.name().label(),
                    "This node is already sending " + MAX_RUNNING + " backups. Retry later, or use another node.");
        }
        Supplier<Future<JsonObject>> sites = () -> SiteAccess.describeBackup(backend, prefix);
        return Future.succeededFuture(ApiResponse.stream(
                STREAM_TYPE, new BackupStream(header, driver, sites, scheduler, () -> state.running.release(1))));
    }

    /** Only the client knows whether the backup has reached its disk or bucket. */
    public Future<ApiResponse> reportDone(ApiRequest request) {
        request.caller().requireList(Bytes.EMPTY);
        state.lastSuccessSeconds = backend.clock().millis() / 1_000;
        return Future.succeededFuture(ApiResponse.of(204));
    }

    public Future<ApiResponse> prepareRestore(ApiRequest request) {
        long timeoutMillis = RequestFieldParser.timeoutMillis(request.query(), RESTORE_TIMEOUT_MILLIS);
        int planVersion = (int) RequestFieldParser.integer(
                PLAN_VERSION, request.query().get(PLAN_VERSION).orElse("0"), 0, SitePlan.MAX_VERSION);
        User user = request.caller()
                .prefer(each -> planVersion > 0
                        ? each.has(Privilege.ADMIN)
                        : !each.write().prefixes().isEmpty())
                .user();
        if (user.write().prefixes().isEmpty()) {
            throw new ProblemException(
                    ProblemType.KEY_NOT_ALLOWED, "A restore needs a user who may write keys. Nothing was changed.");
        } else if (planVersion > 0 && !user.has(Privilege.ADMIN)) {
            throw new ProblemException(
                    ProblemType.KEY_NOT_ALLOWED,
                    "This backup is from a linked site, so restoring any of its keys affects later plans of the"
                            + " sites. Nothing was changed. Ask an operator with all keys to restore it.");
        }
        int partitions =
                ClusterLookup.requireMap(backend.cluster()).partitions().size();
        Instant now = Instant.ofEpochMilli(backend.clock().millis());
        long floor = FencingFloor.at(now.toEpochMilli())
                .orElseThrow(() -> new ProblemException(
                        ProblemType.COMMAND_REFUSED,
                        "This node's clock shows " + now + ", so it cannot choose safe fencing numbers."
                                + " Nothing was changed. Set the clock."));
        JsonObject result = new JsonObject().put("fencing_floor", floor).put("time", now.toString());
        return new PartitionMetadataUpdate(backend.backups(), scheduler, BackupSettings.DEFAULTS, partitions)
                .run(new BackupRequest.Step.RaiseFencingFloor(floor), timeoutMillis)
                .compose(raised -> SiteAccess.records(backend)
                        .raiseRestoredVersion(planVersion)
                        .recover(cause -> Future.failedFuture("The version of the plan may not be stored.")))
                .map(raised -> ApiResponse.json(200, result))
                .recover(cause -> Future.failedFuture(new ProblemException(
                        ProblemType.OUTCOME_UNKNOWN,
                        cause.getMessage() + " The fencing numbers of other partitions may have risen, but no key"
                                + " was changed. The request is safe to repeat.")));
    }
}
