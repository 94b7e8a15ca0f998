package io.trivet.simulation.scenario;

import io.trivet.core.data.Bytes;
import io.trivet.core.watch.Change;
import io.trivet.core.watch.ChangeBatch;
import io.trivet.core.watch.ChangePoll;
import io.trivet.core.watch.PrefixSet;
import io.trivet.core.watch.WatchPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Polls the changes of one prefix in partition 0, like a stream that catches up. */
final class ScriptedWatcher {
    static final String ABSENT = "absent";

    private static final int POLLS = 3;

    private final ScriptedCluster cluster;
    private final PrefixSet keys;
    private final List<String> values = new ArrayList<>();
    private WatchPosition position = WatchPosition.NONE;

    /** Starts at the leader's present position. */
    ScriptedWatcher(ScriptedCluster cluster, int leader, String prefix) {
        this.cluster = cluster;
        this.keys = new PrefixSet(List.of(Bytes.utf8(prefix)));
        poll(leader);
    }

    /** Polls several times, because a response may omit the partition. */
    void poll(int worker) {
        for (int i = 0; i < POLLS; i++) {
            List<ChangePoll.PartitionPosition> from = List.of(new ChangePoll.PartitionPosition(0, position));
            cluster.worker(worker)
                    .watchFeed()
                    .poll("gateway", new ChangePoll(from, true, 0, Optional.empty(), keys))
                    .onSuccess(batch -> batch.partitions().forEach(this::receive));
            cluster.run(20);
        }
    }

    private void receive(ChangeBatch.PartitionChanges response) {
        if (response.from().equals(position) && !response.hasGap()) {
            position = response.to();
            for (Change change : response.changes()) {
                values.add(change.value().map(Bytes::text).orElse(ABSENT));
            }
        }
    }

    /** Returns the values of all events so far. */
    List<String> values() {
        return values;
    }

    Optional<String> checkHasSeen(String value) {
        return values.contains(value)
                ? Optional.empty()
                : Optional.of("a watcher has missed the value " + value + ", and has seen only " + values);
    }
}
