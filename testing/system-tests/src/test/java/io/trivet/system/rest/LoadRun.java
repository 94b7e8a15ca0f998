package io.trivet.system.rest;

import io.trivet.system.support.TimedWait;
import java.util.List;
import java.util.function.Supplier;

/**
 * Everything that one run of an {@link ExtremeLoad} uses.
 *
 * @param prefix belongs to this run. Its keys spread over all partitions.
 * @param group a group below the prefix, whose keys are all in one partition
 */
record LoadRun(String prefix, String group, LoadClients clients, RudeClients rude, LoadedCluster cluster) {
    String prefixOrGroup() {
        return LoadData.anyOf(List.of(prefix, group));
    }

    void holdMany(int connections, Supplier<HttpCall> call) {
        clients.repeat(connections, 32, () -> rude.hold(call.get()));
    }

    /** The cluster may need a moment after a flood. */
    void awaitSuccess(Supplier<HttpCall> call) {
        TimedWait.until("after the load", ClusterRestCheck.PATIENCE, () -> clients.failureOf(call.get()));
    }

    void awaitSuccess(String line) {
        awaitSuccess(() -> HttpCall.of(line));
    }
}
