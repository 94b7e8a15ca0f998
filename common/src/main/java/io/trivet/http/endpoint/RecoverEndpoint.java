package io.trivet.http.endpoint;

import io.trivet.core.planning.AdminCommand;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerSet;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.Route;
import io.trivet.http.service.ClusterLookup;
import io.trivet.membership.NodeHealth;
import io.vertx.core.Future;
import java.util.Arrays;

/**
 * {@code POST /v1/recover}: gives up what lost workers alone had. It cannot be taken back, so it is done only when the
 * cluster's id comes with it, and whoever leaves that out is told what it would cost.
 */
public final class RecoverEndpoint implements Route.Endpoint {
    private final AdminEndpoints giving;
    private final ClusterInfo cluster;
    private final ClusterLookup names;

    public RecoverEndpoint(AdminEndpoints giving, ClusterInfo cluster) {
        this.giving = giving;
        this.cluster = cluster;
        this.names = new ClusterLookup(cluster);
    }

    @Override
    public Future<ApiResponse> serve(ApiRequest call) {
        RecoverContent content = RecoverContent.read(call.body());
        ClusterMap map = ClusterLookup.requireMap(cluster);
        WorkerSet lost = WorkerSet.of(
                content.lost().stream().mapToInt(name -> named(name, map)).toArray());
        String id = map.clusterId().toString();
        if (!content.confirm().filter(id::equalsIgnoreCase).isPresent()) {
            throw unconfirmed(Losses.of(map, lost).sentence(names), id);
        }
        return giving.give(new AdminCommand.Recover(lost), call);
    }

    /** Whose disk was lost may have come back with an empty one under the same name: that one is not meant. */
    private int named(String name, ClusterMap map) {
        int[] silent = cluster.nodes().stream()
                .filter(node -> node.node().name().equals(name) && node.health() != NodeHealth.UP)
                .flatMapToInt(node -> node.node().number().stream())
                .filter(number -> !map.removedWorkers().contains(number))
                .sorted()
                .toArray();
        if (silent.length > 1) {
            throw new ProblemException(
                    ProblemType.COMMAND_REFUSED,
                    "Several workers called " + name + " do not answer, with the numbers " + Arrays.toString(silent)
                            + ": say by its number which one is lost, or name each. Nothing was changed.");
        }
        return silent.length == 1 ? silent[0] : names.requireWorker(name);
    }

    private static ProblemException unconfirmed(String losses, String id) {
        return new ProblemException(
                        ProblemType.NOT_CONFIRMED,
                        losses + " Nothing was changed. To have it done, send the same with \"confirm\": \"" + id
                                + "\", which is the id of this cluster.")
                .withField("confirm", id);
    }
}
