package io.trivet.doctor;

import io.trivet.core.Scheduler;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.membership.NodeInfo;
import io.trivet.membership.NodeList;
import io.trivet.transport.message.NodeFacts;
import io.vertx.core.Future;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs a warning if another worker uses this worker's PostgreSQL server. It compares the servers once for each session
 * of the other worker, because a worker can only change its server with a restart.
 */
final class SameServerWarning {
    private static final Logger LOG = LoggerFactory.getLogger(SameServerWarning.class);
    private static final long RETRY_MILLIS = 30_000;

    private final Doctor doctor;
    private final Scheduler scheduler;
    private final NodeList nodeList;
    private final ClusterInfo cluster;
    private final Set<String> comparedSessions = new HashSet<>();

    SameServerWarning(Doctor doctor, Scheduler scheduler, NodeList nodeList, ClusterInfo cluster) {
        this.doctor = doctor;
        this.scheduler = scheduler;
        this.nodeList = nodeList;
        this.cluster = cluster;
    }

    void onHeartbeat(NodeInfo other) {
        if (other.heartbeat().node().number().isPresent()
                && cluster.map().filter(map -> map.replicationFactor() > 1).isPresent()
                && comparedSessions.add(other.session())) {
            comparedSessions.removeIf(
                    session -> nodeList.snapshot().bySession(session).isEmpty());
            if (!other.name().equals(cluster.self().node().name())) {
                compareWith(other);
            }
        }
    }

    private void compareWith(NodeInfo other) {
        Future<String> own = serverId(doctor.ownFacts());
        serverId(doctor.factsOf(other))
                .compose(theirs -> own.map(theirs::equals))
                .onSuccess(shared -> {
                    if (shared) {
                        LOG.warn(
                                "This worker shares its PostgreSQL server with {}. If that server or its disk fails,"
                                        + " several replicas are lost at once. Give each worker its own server."
                                        + " \"trivet doctor\" shows how many partitions are at risk.",
                                other.name());
                    }
                })
                .onFailure(cause -> scheduler.schedule(RETRY_MILLIS, () -> comparedSessions.remove(other.session())));
    }

    private static Future<String> serverId(Future<NodeFacts> facts) {
        return facts.map(found -> found.postgres().orElseThrow().serverId());
    }
}
