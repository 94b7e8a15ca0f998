package io.trivet.simulation.site;

import ch.qos.logback.classic.spi.ILoggingEvent;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.link.PullResponder;
import io.trivet.core.sharing.PartitionSharing;
import io.trivet.core.sharing.SharedRow;
import io.trivet.core.sharing.SiteId;
import io.trivet.core.sharing.SitePlan;
import io.trivet.core.sharing.Version;
import io.trivet.fixture.VirtualTime;
import io.trivet.simulation.node.NodeLog;
import io.trivet.simulation.node.SimNode;
import io.trivet.simulation.run.LogCapture;
import io.trivet.simulation.run.RunCounters;
import io.trivet.simulation.run.RunOptions;
import io.trivet.simulation.run.RunProfile;
import io.trivet.simulation.run.RunResult;
import io.trivet.simulation.run.RunTrace;
import io.trivet.simulation.run.SeededRandom;
import io.trivet.simulation.world.SimNetwork;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs one seed with linked sites: cuts their links, changes their plan and injects faults under load. After healing,
 * the sites must agree, purge all tombstones and stop storing rows.
 */
public final class SiteSimulation {
    private static final int START_LIMIT_MILLIS = 20_000;
    private static final int SETTLE_LIMIT_MILLIS = 60_000;
    private static final int QUIET_MILLIS = 800;
    private static final int POLL_MILLIS = 50;

    private final SeededRandom random;
    private final VirtualTime time = new VirtualTime();
    private final RunCounters counters = new RunCounters();
    private final RunTrace trace;
    private final SimNetwork network;
    private final SharedRowCheck rows = new SharedRowCheck(this);
    private final SimSiteOperator operator;
    private final List<SimSite> allSites = new ArrayList<>();
    private final List<Bytes> sessionKeys;
    private final int thinkMillis;
    private final boolean freezes;

    private Optional<String> violation = Optional.empty();
    private long values;
    private boolean faulty;
    private boolean healed;

    private SiteSimulation(long seed, RunOptions options) {
        this.random = new SeededRandom(seed);
        this.trace = new RunTrace(time, options.traced());
        this.network = new SimNetwork(
                time,
                random.fork(),
                new RunProfile.Network(random.below(2) * 0.04, random.below(3) * 0.03, 0.03, random.between(2, 40)));
        this.operator = new SimSiteOperator(this, random.fork());
        this.sessionKeys = IntStream.range(0, random.between(2, 4))
                .mapToObj(number -> Bytes.utf8("k" + number))
                .toList();
        this.thinkMillis = random.pick(List.of(60, 200, 600));
        this.freezes = random.oneIn(2);
    }

    public static RunResult run(long seed, RunOptions options) {
        SiteSimulation run = new SiteSimulation(seed, options);
        Optional<String> violation =
                LogCapture.during(() -> RunResult.catching(() -> run.run(20L * options.operations())), run::onLog);
        run.counters.runs = 1;
        run.counters.events = run.time.executed();
        return new RunResult(seed, "SITES", violation, run.counters, run.trace.lines(), run.counters.events);
    }

    private void onLog(ILoggingEvent event) {
        List<NodeLog> logs =
                allSites.stream().map(site -> new NodeLog(site.cluster())).toList();
        logs.stream().filter(NodeLog::isInTurn).findFirst().orElse(logs.get(0)).add(event);
    }

    private Optional<String> run(long faultMillis) {
        operator.start();
        runUntil(START_LIMIT_MILLIS, () -> allSites.stream().allMatch(SimSite::isLinked));
        faulty = true;
        allSites.forEach(SimSite::startFaults);
        if (!random.oneIn(3)) {
            operator.changePlans(random.between(400, 2_000));
        }
        cutLinks(random.between(100, 2_000));
        Map<Bytes, SimSiteClient.Cause> causes = new HashMap<>();
        for (int client = 0; client < 5; client++) {
            SimSiteClient.Kind kind = random.pick(List.of(SimSiteClient.Kind.values()));
            new SimSiteClient(this, random.fork(), kind, causes).next();
        }
        new SimHomeClient(this, random.fork()).next();
        runUntil(faultMillis, () -> false);
        healed = true;
        network.heal();
        allSites.forEach(SimSite::stopFaults);
        return settle();
    }

    private Optional<String> settle() {
        long[] quietSince = {time.now(), rows.changes()};
        BooleanSupplier quiet = () -> {
            if (rows.changes() != quietSince[1] || difference().isPresent()) {
                quietSince[0] = time.now();
                quietSince[1] = rows.changes();
            }
            return time.now() - quietSince[0] >= QUIET_MILLIS;
        };
        runUntil(SETTLE_LIMIT_MILLIS, quiet);
        return violation()
                .or(this::difference)
                .or(() -> Optional.of("stuck: the links never become quiet").filter(text -> !quiet.getAsBoolean()));
    }

    private Optional<String> difference() {
        for (Bytes key : keys()) {
            Map<SiteId, List<Version>> held = new TreeMap<>();
            for (SimSite site : sites()) {
                Optional<Row> row = site.cluster()
                        .newestChosenRow(key)
                        .filter(any -> plan().prefixOf(key).isPresent());
                if (row.filter(Row::isTombstone).isPresent() && canPurge(site, key)) {
                    return Optional.of("stuck: key " + key + " has a tombstone at " + site + " that is never purged");
                }
                held.put(
                        site.id(),
                        row.flatMap(found -> read(site, key, found))
                                .orElse(SharedRow.NONE)
                                .versions());
            }
            if (held.values().stream().distinct().count() > 1) {
                return Optional.of("stuck: key " + key + " differs between the sites: " + held);
            }
        }
        return Optional.empty();
    }

    /** A new home removes a hidden version only when it tries to purge the key, and the copies wait for that. */
    private boolean canPurge(SimSite site, Bytes key) {
        return hasHome(key) ? sites().stream().allMatch(SimSite::canPurge) : site.canPurge();
    }

    private void runUntil(long maxMillis, BooleanSupplier done) {
        long limit = time.now() + maxMillis;
        while (time.now() < limit && violation().isEmpty() && !done.getAsBoolean()) {
            time.runUntil(time.now() + POLL_MILLIS);
        }
    }

    private Optional<String> violation() {
        return violation.or(() -> allSites.stream()
                .flatMap(
                        site -> site.cluster().invariants().violation().stream().map(text -> site + ": " + text))
                .findFirst());
    }

    void report(String message) {
        trace.add(() -> "VIOLATION: " + message);
        violation = violation.or(() -> Optional.of(message));
    }

    // ---------------------------------------------------------------- faults between the sites

    private void cutLinks(int meanMillis) {
        if (!healed) {
            time.schedule(random.below(2 * meanMillis), () -> cutLinks(meanMillis));
            network.cut(random.below(allSites.size()), random.below(allSites.size()));
            if (random.oneIn(3)) {
                network.restoreLinks();
            }
        }
    }

    void send(SimSite from, SimSite to, Runnable deliver) {
        network.send(allSites.indexOf(from), allSites.indexOf(to), deliver);
    }

    /** A node that freezes with a page in its hands merges it when the page is long outdated. */
    void maybeFreeze(SimNode puller, PullResponder.Response response) {
        boolean hasRows =
                response.pages().values().stream().anyMatch(page -> !page.rows().isEmpty());
        if (freezes && faulty && !healed && hasRows && random.oneIn(25)) {
            puller.time().pause(time.now() + random.between(200, 3_000));
        }
    }

    // ---------------------------------------------------------------- sites

    /** The first site of a run is a whole cluster, and so is sometimes another one. */
    void startNewSites(SitePlan plan) {
        plan.sites().forEach((id, identity) -> {
            if (allSites.stream().noneMatch(site -> site.identity().equals(identity))) {
                boolean replicated = allSites.isEmpty() || random.oneIn(8);
                SimSite site = new SimSite(this, id, identity, random.fork(), replicated);
                allSites.add(site);
                site.start(freezes ? 2 : 1);
            }
        });
    }

    SimSite site(SiteId id) {
        return allSites.stream()
                .filter(site -> site.id().equals(id))
                .reduce((earlier, later) -> later)
                .orElseThrow();
    }

    /** Returns the sites of the newest plan. */
    List<SimSite> sites() {
        return allSites.stream()
                .filter(site -> plan().sites().containsValue(site.identity()))
                .toList();
    }

    List<SimSite> allSites() {
        return allSites;
    }

    long removals() {
        return allSites.size() - plan().sites().size();
    }

    boolean isSettled() {
        return sites().stream().allMatch(site -> site.plan().equals(plan()));
    }

    SitePlan plan() {
        return operator.plan();
    }

    SitePlan plan(int version) {
        return operator.plan(version);
    }

    // ---------------------------------------------------------------- keys

    /** Returns empty if the newest plan does not share the key. */
    Optional<SharedRow> read(SimSite site, Bytes key, Row row) {
        return new PartitionSharing(plan(), 0, site.id(), Ballot.NONE, 0, 0, new TreeMap<>())
                .key(key)
                .map(rules -> rules.read(row.state()));
    }

    boolean hasHome(Bytes key) {
        return plan().prefixOf(key).flatMap(SitePlan.Prefix::home).isPresent();
    }

    List<Bytes> sessionKeys() {
        return sessionKeys;
    }

    List<Bytes> keysWithoutHome() {
        return Stream.concat(sessionKeys.stream(), Stream.of(Bytes.utf8(SimSiteOperator.LATE_PREFIX)))
                .toList();
    }

    List<Bytes> keys() {
        return Stream.concat(keysWithoutHome().stream(), Stream.of(SimHomeClient.COUNTER, SimHomeClient.LOCK))
                .toList();
    }

    Bytes nextValue() {
        return Bytes.utf8("v" + ++values);
    }

    int thinkMillis(SeededRandom client) {
        return 1 + client.below(thinkMillis);
    }

    boolean isHealed() {
        return healed;
    }

    VirtualTime time() {
        return time;
    }

    RunTrace trace() {
        return trace;
    }

    RunCounters counters() {
        return counters;
    }

    SharedRowCheck rows() {
        return rows;
    }
}
