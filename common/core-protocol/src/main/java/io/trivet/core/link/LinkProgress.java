package io.trivet.core.link;

import io.trivet.core.sharing.SitePlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The stored state of the link from one other site.
 *
 * @param planVersion the plan under which the positions were reached
 * @param round this site has everything that the source had before that round began. It never falls.
 * @param positions one for each partition of the source, or none before the first round
 */
public record LinkProgress(int planVersion, long round, List<Position> positions) {
    static final LinkProgress NONE = new LinkProgress(0, 0, List.of());

    /** @param round the last round that has brought all changes of the partition, under this plan */
    public record Position(PullCursor cursor, long round) {
        static final Position START = new Position(PullCursor.START, 0);
    }

    /** The cursors have passed over the keys of a prefix that was not shared yet, so they start again. */
    LinkProgress under(SitePlan plan) {
        LinkException.require(planVersion <= plan.version(), "this site has a newer plan");
        if (planVersion == plan.version()) {
            return this;
        }
        List<Position> kept = plan.hasPrefixAfter(planVersion) ? List.of() : positions;
        return new LinkProgress(
                plan.version(),
                round,
                kept.stream().map(position -> new Position(position.cursor, 0)).toList());
    }

    /** Call this only once the response's rows are merged. A round can take several responses. */
    LinkProgress after(PullResponder.Response response) {
        List<Position> next = new ArrayList<>();
        for (int partition = 0; partition < response.partitions(); partition++) {
            Position before = partition < positions.size() ? positions.get(partition) : Position.START;
            next.add(Optional.ofNullable(response.pages().get(partition))
                    .map(page -> new Position(page.cursor(), page.complete() ? response.round() : before.round))
                    .orElse(before));
        }
        return new LinkProgress(planVersion, Math.max(round, lowestRound(next)), next);
    }

    /** Returns 0 until a round is complete under the current plan. */
    long roundUnderPlan() {
        return lowestRound(positions);
    }

    private static long lowestRound(List<Position> positions) {
        return positions.stream().mapToLong(Position::round).min().orElse(0);
    }

    List<PullCursor> cursors() {
        return positions.stream().map(Position::cursor).toList();
    }
}
