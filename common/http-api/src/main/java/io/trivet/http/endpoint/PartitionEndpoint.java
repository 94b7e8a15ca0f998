package io.trivet.http.endpoint;

import static io.trivet.http.server.ProblemException.malformedParameter;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.service.ClusterLookup;
import io.trivet.http.service.ListParameters;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Serves {@code GET /v1/partitions}, which lists the voters and the leader of each partition. */
public record PartitionEndpoint(ClusterInfo cluster) {
    private static final int MAX_LIMIT = 1_000;

    public ApiResponse list(ApiRequest request) {
        ClusterMap map = ClusterLookup.requireMap(cluster);
        int from =
                request.query().get("after").map(PartitionEndpoint::parseAfter).orElse(-1) + 1;
        int limit = request.query()
                .get("limit")
                .map(text -> ListParameters.limit(text, MAX_LIMIT))
                .orElse(MAX_LIMIT);
        // One extra entry shows whether there is a next page.
        List<Integer> found = filterByState(request, map)
                .filter(partition -> partition >= from)
                .limit(limit + 1)
                .boxed()
                .toList();
        List<Integer> page = found.subList(0, Math.min(limit, found.size()));
        JsonArray partitions = new JsonArray();
        page.forEach(partition -> partitions.add(toJson(partition, map.assignment(partition))));
        JsonObject json = new JsonObject().put("map_version", map.version()).put("partitions", partitions);
        if (found.size() > page.size()) {
            json.put("next", page.getLast().toString());
        }
        return ApiResponse.json(200, json);
    }

    private IntStream filterByState(ApiRequest request, ClusterMap map) {
        IntStream all = IntStream.range(0, map.partitions().size());
        Optional<String> state = request.query().get("state");
        if (state.isEmpty()) {
            return all;
        }
        return switch (state.get()) {
            case "moving" -> all.filter(partition -> map.config(partition).isJoint());
            case "under_replicated" -> cluster.partitionHealth(map).underReplicated();
            case "unavailable" -> cluster.partitionHealth(map).unavailable();
            default -> throw malformedParameter("'state' must be moving, under_replicated or unavailable.");
        };
    }

    private JsonObject toJson(int partition, ClusterMap.Assignment assignment) {
        PartitionConfig config = assignment.config();
        JsonObject json = new JsonObject()
                .put("partition", partition)
                .put("epoch", config.epoch())
                .put("voters", new JsonArray(cluster.namesOf(config.voters())))
                .put("preferred_leader", cluster.nameOf(assignment.preferredLeader()));
        cluster.leader(partition).ifPresent(leader -> json.put("leader", cluster.nameOf(leader)));
        return config.isJoint() ? json.put("next_voters", new JsonArray(cluster.namesOf(config.nextVoters()))) : json;
    }

    private static int parseAfter(String text) {
        boolean digits = !text.isEmpty() && text.length() < 8 && text.chars().allMatch(c -> c >= '0' && c <= '9');
        if (!digits) {
            throw malformedParameter("'after' must be the 'next' value of the previous page.");
        }
        return Integer.parseInt(text);
    }
}
