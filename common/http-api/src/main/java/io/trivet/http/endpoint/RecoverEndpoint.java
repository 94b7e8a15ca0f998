package io.trivet.http.endpoint;

import io.trivet.core.planning.AdminCommand;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.NodeHealth;
import io.trivet.core.topology.Quorum;
import io.trivet.core.topology.WorkerSet;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.Route.Endpoint;
import io.trivet.http.service.ClusterLookup;
import io.trivet.http.service.JsonReader;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Serves {@code POST /v1/recover}, which discards the data that only lost workers had. This cannot be undone, so the
 * request must confirm it with the cluster id. An unconfirmed request gets a description of the possible loss.
 */
public record RecoverEndpoint(AdminEndpoints admin, ClusterInfo cluster) implements Endpoint {
    private static final int MAX_WORKERS = 1_000;

    @Override
    public Future<ApiResponse> serve(ApiRequest request) {
        RecoverBody body = JsonReader.read(request.body(), RecoverBody::read);
        ClusterMap map = ClusterLookup.requireMap(cluster);
        WorkerSet lost = WorkerSet.of(
                body.lost.stream().mapToInt(name -> findLostWorker(name, map)).toArray());
        request.audit().ifPresent(audit -> audit.setWorkers(cluster.namesOf(lost)));
        String clusterId = map.clusterId().toString();
        if (!clusterId.equalsIgnoreCase(body.confirm)) {
            String risk = describeLoss(map, lost);
            String detail = risk
                    + " Nothing was changed. To proceed, repeat the request with \"confirm\": \"" + clusterId
                    + "\", which is the id of this cluster.";
            throw new ProblemException(ProblemType.NOT_CONFIRMED, detail)
                    .withField("confirm", clusterId)
                    .withField("risk", risk);
        }
        return admin.execute(new AdminCommand.Recover(lost), request);
    }

    /** Prefers a worker that is not up, because its empty replacement may already run under the same name. */
    private int findLostWorker(String name, ClusterMap map) {
        int[] unreachable = cluster.nodes().stream()
                .filter(node -> node.node().name().equals(name) && node.health() != NodeHealth.UP)
                .flatMapToInt(node -> node.node().number().stream())
                .filter(number -> !map.removedWorkers().contains(number))
                .sorted()
                .toArray();
        if (unreachable.length > 1) {
            throw new ProblemException(
                    ProblemType.COMMAND_REFUSED,
                    "Several unreachable workers are named " + name + ": numbers " + Arrays.toString(unreachable)
                            + ". Nothing was changed. List the lost workers by number.");
        }
        return unreachable.length == 1 ? unreachable[0] : ClusterLookup.requireWorker(cluster, name);
    }

    private String describeLoss(ClusterMap map, WorkerSet lost) {
        // Removed workers never return either, and some of their replicas may not have been replaced yet.
        WorkerSet gone = lost.union(map.removedWorkers());
        List<WorkerSet> voterSets = map.partitions().stream()
                .map(assignment -> assignment.config().voters())
                .toList();
        long withoutQuorum =
                voterSets.stream().filter(voters -> losesQuorum(voters, gone)).count();
        long withoutSurvivor = voterSets.stream().filter(gone::containsAll).count();
        boolean mapLosesQuorum = losesQuorum(map.mapVoters().voters(), gone);
        String workers = String.join(", ", cluster.namesOf(lost));
        if (withoutQuorum == 0 && !mapLosesQuorum) {
            return "Without " + workers + " every partition still has a quorum, so no data would be lost."
                    + " Recovery would only remove these workers and rebuild their replicas.";
        }
        String loss = "Recovering without " + workers + " can lose data: " + (withoutQuorum - withoutSurvivor) + " of "
                + voterSets.size() + " partitions may lose their latest writes.";
        if (withoutSurvivor > 0) {
            loss += " " + withoutSurvivor + " more have no complete replica left and can lose all their keys.";
        }
        if (mapLosesQuorum) {
            loss += " The cluster map may lose its latest changes, such as the removal of a user.";
        }
        return loss + " Recovery cannot be undone, and you must never start the lost workers' databases again.";
    }

    private static boolean losesQuorum(WorkerSet voters, WorkerSet gone) {
        return !new Quorum.Majority(voters).isReachedBy(voters.minus(gone));
    }

    private static final class RecoverBody {
        /** Worker names or numbers. */
        private final List<String> lost = new ArrayList<>();

        private String confirm = "";

        static RecoverBody read(JsonReader input) throws IOException {
            RecoverBody body = new RecoverBody();
            input.object("The request body", name -> body.readField(input, name));
            if (body.lost.isEmpty()) {
                throw JsonReader.malformed("List the lost workers, for example {\"lost\": [\"w1\", \"w2\"]}.");
            }
            return body;
        }

        private void readField(JsonReader input, String name) throws IOException {
            switch (name) {
                case "lost" -> input.array("'lost'", MAX_WORKERS, i -> lost.add(input.string("lost[" + i + "]")));
                case "confirm" -> confirm = input.string(name);
                default -> throw input.unknownField(name, "lost and confirm");
            }
        }
    }
}
