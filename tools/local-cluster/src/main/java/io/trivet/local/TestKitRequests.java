package io.trivet.local;

import io.trivet.api.ClusterStatus;
import io.trivet.api.KeyValue;
import io.trivet.api.ListOptions;
import io.trivet.api.TrivetException;
import io.trivet.client.Batch;
import io.trivet.local.cluster.LocalSecurity;
import io.trivet.local.cluster.NodeProcess;
import io.trivet.local.tools.Cancellation;
import io.trivet.local.tools.UserError;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The requests of the test kit. Each is repeated for a while, because a test may just have caused a fault. */
final class TestKitRequests implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final int PAGE_KEYS = 1_000;

    private final List<NodeProcess> nodes;
    private final Optional<String> token;
    private final Cancellation cancellation;
    private final LocalClient client;

    TestKitRequests(
            LocalSecurity security, List<NodeProcess> nodes, Optional<String> token, Cancellation cancellation) {
        this.client = new LocalClient(security, nodes, token);
        this.nodes = nodes;
        this.token = token;
        this.cancellation = cancellation;
    }

    /** Waits until every node sees all workers up and all partitions available. */
    void awaitHealthy() {
        await(
                "Some nodes still miss a worker or a partition",
                () -> Optional.of(nodes).filter(all -> all.stream().allMatch(this::seesHealthyCluster)));
    }

    private boolean seesHealthyCluster(NodeProcess node) {
        return node.probeOverview(token)
                .filter(view -> view.partitions().unavailable() == 0
                        && view.workers().stream().allMatch(ClusterStatus.Node::isServing))
                .isPresent();
    }

    String leaderOf(String key) {
        return await(
                "The key '" + key + "' has no leader",
                () -> Optional.ofNullable(
                        client.call(trivet -> trivet.admin().mapping(key)).getString("leader")));
    }

    void deleteAllKeys() {
        await(
                "Keys are left, perhaps because a client still writes,",
                () -> Optional.of(deleteOnePage()).filter(found -> found == 0));
    }

    /** Returns the number of keys that were found. If a delete fails, its key is on the next page again. */
    private int deleteOnePage() {
        List<KeyValue> keys = client.call(trivet ->
                        trivet.list("", new ListOptions().setLimit(PAGE_KEYS).setValues(false)))
                .entries();
        client.call(trivet -> {
            Batch batch = trivet.batch();
            keys.forEach(entry -> batch.delete(entry.key()));
            return batch.execute();
        });
        return keys.size();
    }

    private <T> T await(String failure, Supplier<Optional<T>> attempt) {
        long startNanos = System.nanoTime();
        String reason = "";
        while (System.nanoTime() - startNanos < TIMEOUT.toNanos()) {
            try {
                Optional<T> result = attempt.get();
                if (result.isPresent()) {
                    return result.get();
                }
            } catch (TrivetException failed) {
                if (failed.status() == HttpURLConnection.HTTP_FORBIDDEN) {
                    throw new UserError(failed.getMessage());
                }
                reason = " " + failed.getMessage();
            }
            cancellation.sleep(POLL_INTERVAL);
        }
        throw new UserError(failure + " after " + TIMEOUT.toSeconds() + " s." + reason);
    }

    @Override
    public void close() {
        client.close();
    }
}
