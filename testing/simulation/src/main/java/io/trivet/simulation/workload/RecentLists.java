package io.trivet.simulation.workload;

import io.trivet.core.routing.LeaderSearch;
import io.trivet.simulation.run.SeededRandom;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Remembers when the running lists have started, and the routes that earlier lists have taken. */
public final class RecentLists {
    private static final int MAX_AGE_IN_LISTS = 40;

    private final boolean usesOutdatedRoutes;
    private final List<Long> starts = new ArrayList<>();
    private final List<FixedRoutes> routes = new ArrayList<>();

    RecentLists(boolean usesOutdatedRoutes) {
        this.usesOutdatedRoutes = usesOutdatedRoutes;
    }

    void onStarted(Long now, Future<?> end) {
        starts.add(now);
        end.onComplete(ended -> starts.remove(now));
    }

    public boolean hasRunSince(long time) {
        return !starts.isEmpty() && starts.get(0) <= time;
    }

    /** Lets a list act like that of a gateway that has missed the last maps and failovers. */
    Optional<FixedRoutes> outdatedRoutes(LeaderSearch current, SeededRandom random) {
        if (usesOutdatedRoutes) {
            FixedRoutes.knownTo(current).ifPresent(routes::add);
        }
        return routes.isEmpty() || random.oneIn(3)
                ? Optional.empty()
                : Optional.of(routes.get(Math.max(0, routes.size() - 1 - random.below(MAX_AGE_IN_LISTS))));
    }
}
