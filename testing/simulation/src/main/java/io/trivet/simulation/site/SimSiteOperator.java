package io.trivet.simulation.site;

import io.trivet.core.sharing.SitePlan;
import io.trivet.simulation.run.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Changes the plan at random: moves the home, shares another prefix, and adds, removes and restores sites. */
final class SimSiteOperator {
    static final String LATE_PREFIX = "late";

    private static final int APPLY_MILLIS = 150;
    private static final int MAX_SITES = 4;

    private final SiteSimulation run;
    private final SeededRandom random;
    private final List<SitePlan> plans = new ArrayList<>(List.of(SitePlan.NONE));
    private final Map<String, String> clusters = new TreeMap<>();
    private final Map<String, Optional<String>> homes = new TreeMap<>();

    private int identities;

    SimSiteOperator(SiteSimulation run, SeededRandom random) {
        this.run = run;
        this.random = random;
    }

    void start() {
        List.of("a", "b", "c").forEach(this::addCluster);
        homes.put("k", Optional.empty());
        homes.put("home", Optional.of("a"));
        publish();
        apply();
    }

    private void addCluster(String name) {
        clusters.put(name, "cluster " + ++identities);
    }

    private void publish() {
        SitePlan next = plan().next(clusters, homes);
        plans.add(next);
        run.counters().plans++;
        run.trace().add(() -> "the operator writes " + next);
        run.startNewSites(next);
        next.prefixes().stream()
                .filter(prefix -> prefix.sharedIn() == next.version())
                .forEach(prefix -> run.rows().onShared(prefix.start()));
    }

    /** Sites get a plan at different times, and may skip one. A removed site keeps running with its old plan. */
    private void apply() {
        run.time().schedule(APPLY_MILLIS, this::apply);
        run.sites().stream()
                .filter(site -> run.isHealed() || random.oneIn(2))
                .forEach(site -> site.apply(plan(), site.cluster().pickGateway(random)));
    }

    void changePlans(int meanMillis) {
        run.time().schedule(random.below(2 * meanMillis), () -> {
            if (!run.isHealed()) {
                change();
                changePlans(meanMillis);
            }
        });
    }

    private void change() {
        String name = random.pick(List.copyOf(clusters.keySet()));
        int choice = random.below(10);
        if (choice < 2 && clusters.size() > 2) {
            clusters.remove(name);
        } else if (choice == 2 && clusters.size() < MAX_SITES) {
            addCluster("n" + plans.size());
        } else if (choice == 3) {
            // A restored site has another identity, and no shared keys.
            addCluster(name);
        } else if (choice < 6 && !homes.containsKey(LATE_PREFIX)) {
            homes.put(LATE_PREFIX, Optional.empty());
        } else {
            homes.put("home", Optional.of(name));
        }
        if (!clusters.containsKey(homes.get("home").orElseThrow())) {
            homes.put("home", Optional.of(random.pick(List.copyOf(clusters.keySet()))));
        }
        publish();
    }

    SitePlan plan() {
        return plan(plans.size() - 1);
    }

    SitePlan plan(int version) {
        return plans.get(version);
    }
}
