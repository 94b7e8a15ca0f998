package io.trivet.core.listing;

import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.consensus.tracking.WriteObservers;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Row;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** Observes the leaders of a {@link LeaderGroup} for all its marks, so that a mark does not pay for each partition. */
final class GroupObservers implements WriteObservers.Observer {
    private final List<Leader> leaders;
    private final WriteObservers marks = new WriteObservers();

    GroupObservers(List<Leader> leaders) {
        this.leaders = leaders;
    }

    void add(WriteObservers.Observer mark) {
        if (marks.isEmpty()) {
            leaders.forEach(leader -> leader.observers().add(this));
        }
        marks.add(mark);
    }

    void remove(WriteObservers.Observer mark) {
        marks.remove(mark);
        if (marks.isEmpty()) {
            leaders.forEach(leader -> leader.observers().remove(this));
        }
    }

    @Override
    public Optional<Future<Void>> holdOn(Bytes key, Row row) {
        return marks.firstHold(mark -> mark.holdOn(key, row));
    }

    @Override
    public Optional<Future<Void>> holdOn(Operation operation) {
        return marks.firstHold(mark -> mark.holdOn(operation));
    }

    @Override
    public void onReplacing(Bytes key, Row row) {
        marks.onReplacing(key, row);
    }
}
