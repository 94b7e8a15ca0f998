package io.trivet.core.consensus.leader;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.PurgeWatermark;
import io.trivet.core.data.Row;
import io.trivet.core.data.Stamp;
import io.trivet.core.data.VectorClock;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Function;

/** Replaces a key's content by a function of what is chosen: how the cluster map is changed. No client, so no id. */
final class Rewriting {
    private final Leader leader;
    private final KeyQueue queue;
    private final ChosenRow chosenRow;

    Rewriting(Leader leader, Bytes key) {
        this.leader = leader;
        this.queue = leader.cache().get(key);
        this.chosenRow = queue.chosenRow();
    }

    /** If the function makes anything; completes with the row that is chosen then. */
    Future<Optional<Row>> by(Function<Optional<Row>, Optional<KeyState.Content>> change) {
        return queue.enqueue(() -> queue.ensureKnown().compose(known -> {
            Optional<KeyState.Content> content = change.apply(chosenRow.row());
            return content.isEmpty()
                    ? Future.succeededFuture(chosenRow.row())
                    : queue.propose(next(content.get()), "rewrite").map(chosen -> chosenRow.row());
        }));
    }

    private Row next(KeyState.Content content) {
        KeyState before = chosenRow.state(PurgeWatermark.NONE);
        Stamp stamp = new Stamp(leader.ballot(), chosenRow.step() + 1);
        VectorClock clock = before.clock().tick(VectorClock.LOCAL);
        long version = before.version() + 1;
        return new Row(
                stamp,
                new KeyState(
                        content, stamp, version, KeyState.NEVER, leader.wallClockMillis(), clock, before.recent()));
    }
}
