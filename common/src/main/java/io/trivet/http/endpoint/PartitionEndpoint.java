package io.trivet.http.endpoint;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.service.ClusterLookup;
import io.trivet.http.service.ListParameters;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** {@code GET /v1/partitions}: who has each partition, who leads it, and where it is going. */
public final class PartitionEndpoint implements View {
    private static final int MOST = 1_000;

    private final ClusterInfo cluster;
    private final ClusterSummary views;
    private final ClusterLookup names;

    public PartitionEndpoint(ClusterInfo cluster) {
        this.cluster = cluster;
        this.views = new ClusterSummary(cluster);
        this.names = new ClusterLookup(cluster);
    }

    @Override
    public ApiResponse show(ApiRequest call) {
        ClusterMap map = views.map();
        int from = call.query().get("after").map(PartitionEndpoint::number).orElse(-1) + 1;
        int limit = call.query()
                .get("limit")
                .map(text -> ListParameters.limit(text, MOST))
                .orElse(MOST);
        // One more than the page holds, to see whether there is a next.
        List<Integer> found = wanted(call, map)
                .filter(partition -> partition >= from)
                .limit(limit + 1)
                .boxed()
                .toList();
        List<Integer> page = found.subList(0, Math.min(limit, found.size()));
        JsonArray partitions = new JsonArray();
        page.forEach(partition -> partitions.add(partition(partition, map.assignment(partition))));
        JsonObject answer = new JsonObject().put("map_version", map.version()).put("partitions", partitions);
        return View.json(found.size() > page.size() ? answer.put("next", "" + page.get(page.size() - 1)) : answer);
    }

    private IntStream wanted(ApiRequest call, ClusterMap map) {
        IntStream all = IntStream.range(0, map.partitions().size());
        Optional<PartitionHealth.State> state = call.query().get("state").map(PartitionEndpoint::state);
        if (state.isEmpty()) {
            return all;
        }
        PartitionHealth survey = PartitionHealth.of(cluster, map);
        return all.filter(partition -> survey.is(state.get(), partition));
    }

    private static PartitionHealth.State state(String text) {
        return PartitionHealth.State.of(text)
                .orElseThrow(() -> new ProblemException(
                        ProblemType.MALFORMED_PARAMETER, "'state' is moving, under_replicated or unavailable."));
    }

    private JsonObject partition(int partition, ClusterMap.Assignment assignment) {
        PartitionConfig config = assignment.config();
        JsonObject json = new JsonObject()
                .put("partition", partition)
                .put("epoch", config.epoch())
                .put("voters", new JsonArray(names.nameOf(config.voters())))
                .put("preferred_leader", names.nameOf(assignment.preferredLeader()));
        cluster.leader(partition).ifPresent(leader -> json.put("leader", names.nameOf(leader)));
        return config.isJoint() ? json.put("next_voters", new JsonArray(names.nameOf(config.nextVoters()))) : json;
    }

    private static int number(String text) {
        boolean digits = !text.isEmpty() && text.length() < 8 && text.chars().allMatch(c -> c >= '0' && c <= '9');
        if (!digits) {
            throw new ProblemException(
                    ProblemType.MALFORMED_PARAMETER, "'after' is the 'next' of the page before, as it was.");
        }
        return Integer.parseInt(text);
    }
}
