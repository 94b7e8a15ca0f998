package io.trivet.system.rest;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.system.support.TimedWait;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Everything that one run of an {@link ExtremeLoad} uses.
 *
 * @param prefix belongs to this run. Its keys spread over all partitions.
 * @param group a group below the prefix, whose keys are all in one partition
 * @param patience how long the cluster may refuse a request that must succeed
 */
record LoadRun(
        String prefix, String group, LoadClients clients, RudeClients rude, LoadedCluster cluster, Duration patience)
        implements AutoCloseable {
    String prefixOrGroup() {
        return LoadData.anyOf(List.of(prefix, group));
    }

    void holdMany(int connections, Supplier<HttpCall> call) {
        clients.repeat(connections, 32, () -> rude.hold(call.get()));
    }

    /** The cluster may need a moment after a flood. */
    void awaitSuccess(Supplier<HttpCall> call) {
        TimedWait.until("after the load", patience, () -> clients.failureOf(call.get()));
    }

    void awaitSuccess(String line) {
        awaitSuccess(() -> HttpCall.of(line));
    }

    String describeResponses() {
        return "responses %s; %d requests without a reader".formatted(clients.statuses(), rude.sentRequests());
    }

    void assertNoStatus(Integer... forbidden) {
        Map<Integer, Integer> statuses = clients.statuses();
        assertTrue(Stream.of(forbidden).noneMatch(statuses::containsKey), "The responses were " + statuses);
    }

    @Override
    public void close() {
        try {
            clients.close();
        } finally {
            rude.resetAll();
        }
    }
}
