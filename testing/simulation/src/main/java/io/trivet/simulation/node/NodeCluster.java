package io.trivet.simulation.node;

import io.trivet.core.consensus.protocol.ConsensusListener;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.limit.Limit;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.core.link.LinkSettings;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.fixture.VirtualTime;
import io.trivet.memory.MemoryBudget;
import io.trivet.simulation.run.LogCapture;
import io.trivet.simulation.run.RunCounters;
import io.trivet.simulation.run.RunOptions;
import io.trivet.simulation.run.RunProfile;
import io.trivet.simulation.run.RunResult;
import io.trivet.simulation.run.RunTrace;
import io.trivet.simulation.run.SeededRandom;
import io.trivet.simulation.workload.CheckingListener;
import io.trivet.simulation.workload.TestedCluster;
import io.trivet.simulation.world.SimDatabase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Holds the real nodes of one cluster. */
public final class NodeCluster extends TestedCluster {
    private static final int MEMORY_BYTES = 64 << 20;

    private final SeededRandom random;
    private final SimBus bus;
    private final NodeSettings settings;
    private final SimDisks disks = new SimDisks(this);
    private final List<SimNode> nodes = new ArrayList<>();
    private final List<LimitRegistry> limitsOfAllProcesses = new ArrayList<>();
    private Optional<SimNode> avoided = Optional.empty();
    private Optional<ConsensusListener> site = Optional.empty();
    private Consumer<SimNode> onNewMap = first -> {};
    private int nextIndex;
    private long clockError;
    private boolean hasMapQuorum = true;

    NodeCluster(VirtualTime time, SeededRandom random, RunProfile profile, RunOptions options, SmallLimits limits) {
        this(time, new RunTrace(time, options.traced()), new RunCounters(), random, profile, options, limits);
    }

    /** Creates one of several clusters that share the time, the trace and the counters of a run. */
    public NodeCluster(
            VirtualTime time, RunTrace trace, RunCounters counters, SeededRandom random, RunProfile profile) {
        this(time, trace, counters, random, profile, RunOptions.DEFAULT, SmallLimits.NONE);
    }

    private NodeCluster(
            VirtualTime time,
            RunTrace trace,
            RunCounters counters,
            SeededRandom random,
            RunProfile profile,
            RunOptions options,
            SmallLimits limits) {
        super(time, profile, trace, counters, options.transactions());
        this.random = random;
        this.bus = new SimBus(this, random.fork());
        this.settings = new NodeSettings(profile, random, limits);
    }

    /** Runs the steps, which return a violation if they find one. */
    RunResult run(long seed, String kind, RunOptions options, Supplier<Optional<String>> steps) {
        if (options.digested()) {
            digest().enable();
        }
        Optional<String> violation =
                LogCapture.during(() -> RunResult.catching(() -> withLimitsInTrace(steps)), new NodeLog(this)::add);
        counters().runs = 1;
        counters().events = time().executed();
        for (LimitName name : LimitName.values()) {
            boolean reached = limitsOfAllProcesses.stream().anyMatch(limits -> limits.refusals(name) > 0);
            counters().runsAtLimit.put(name.label(), reached ? 1L : 0L);
        }
        return new RunResult(
                seed, kind, violation, counters(), trace().lines(), digest().finish(violation.isPresent()));
    }

    private Optional<String> withLimitsInTrace(Supplier<Optional<String>> steps) {
        Optional<String> violation = steps.get();
        for (SimNode node : nodes) {
            LimitRegistry limits = node.process().node().limits();
            Stream.of(LimitName.values())
                    .filter(name -> limits.refusals(name) > 0)
                    .forEach(name -> trace().add(() -> node + " has reached " + name.label() + " "
                            + limits.refusals(name) + " times, and now uses "
                            + limits.named(name).map(Limit::used).sorted().toList()));
        }
        return violation;
    }

    MemoryBudget newMemory() {
        LimitRegistry limits =
                new LimitRegistry(time()::now, settings.smallLimits().ceilings());
        limitsOfAllProcesses.add(limits);
        return new MemoryBudget(limits, MEMORY_BYTES);
    }

    /** Call this before the start. The listener gets the protocol's events of all workers. */
    public void actAsSite(LinkSettings links, ConsensusListener listener) {
        settings.useLinks(links);
        site = Optional.of(listener);
    }

    ConsensusListener newListener(SimNode worker) {
        ConsensusListener checks = new CheckingListener(this, worker);
        return site.isPresent() ? new ListenerPair(checks, site.get()) : checks;
    }

    public void start() {
        trace().add(() -> profile() + " " + settings);
        RunProfile.Shape shape = profile().shape();
        // Each separate gateway is a controller too.
        int controllers = Math.max(shape.gateways(), shape.controllers());
        IntStream.range(0, shape.workers() + controllers).forEach(index -> addNode(index < shape.workers()));
    }

    void addNode(boolean isWorker) {
        nodes.add(new SimNode(this, random.fork(), nextIndex++, isWorker));
    }

    /** The node never returns. */
    void destroy(SimNode node) {
        node.process().kill();
        nodes.remove(node);
    }

    void onMap(SimNode at, ClusterMap map) {
        boolean isNew = map.version()
                > invariants().newestMap().map(ClusterMap::version).orElse(0L);
        if (isNew) {
            UpgradeWorkload.checkFinalization(this, map);
        }
        invariants().onMapChosen(map);
        if (isNew) {
            counters().maps++;
            counters().configs = map.partitions().stream()
                    .mapToLong(each -> each.config().epoch())
                    .sum();
            nodes.forEach(node -> node.refillIfUndetectable(map));
            onNewMap.accept(at);
        }
    }

    /** The listener gets the first node that knows a new map. */
    void onNewMap(Consumer<SimNode> listener) {
        onNewMap = listener;
    }

    Optional<Integer> numberOf(SimDatabase database) {
        return invariants()
                .newestMap()
                .flatMap(map -> map.worker(database.node().identity))
                .map(WorkerInfo::number);
    }

    Optional<SimNode> worker(int number) {
        return workers().stream()
                .filter(worker -> worker.number().equals(Optional.of(number)))
                .findFirst();
    }

    /** Whether a worker has lost its database for good. */
    public boolean hasLostWorker() {
        return invariants().newestMap().stream()
                .flatMap(map -> map.workers().stream())
                .anyMatch(known -> worker(known.number()).isEmpty());
    }

    ClusterMap map() {
        return invariants().newestMap().orElseThrow();
    }

    /** Returns empty if the key was purged or never written. */
    public Optional<Row> newestChosenRow(Bytes key) {
        return invariants().newestMap().flatMap(map -> invariants().newestChosenRow(map.partitionOf(key.array()), key));
    }

    /** Sets the clocks of all machines this far ahead of the right time. */
    public void setClockError(long millis) {
        trace().add(() -> "all clocks are " + millis + " ms ahead");
        nodes.forEach(node -> node.clock().jump(millis - clockError));
        clockError = millis;
    }

    long clockError() {
        return clockError;
    }

    /** Keeps the clients away from this node. They use all others, whether these are ready or not. */
    void avoid(SimNode node) {
        avoided = Optional.of(node);
    }

    /** Some clients pause and restart their gateways very often. Workers would then hardly ever serve. */
    @Override
    public List<SimNode> gateways() {
        if (profile().shape().gateways() > 0) {
            return nodes.stream().filter(node -> node.database().isEmpty()).toList();
        }
        List<SimNode> usable = nodes.stream()
                .filter(node -> avoided.map(faulty -> faulty != node).orElseGet(node.process()::isReady))
                .toList();
        return usable.isEmpty() || isHealed() ? nodes : usable;
    }

    @Override
    public SimNode pickGateway(SeededRandom random) {
        return random.pick(gateways());
    }

    public boolean areGatewaysReady() {
        return gateways().stream().allMatch(node -> node.process().isReady());
    }

    @Override
    public void heal() {
        super.heal();
        bus.heal();
    }

    @Override
    public void setPaused(boolean isPaused) {
        super.setPaused(isPaused);
        bus.setCalm(isPaused);
    }

    /** The survivors of a recovery enter an epoch that no chosen map names yet. */
    void setMapQuorum(boolean exists) {
        hasMapQuorum = exists;
    }

    boolean hasMapQuorum() {
        return hasMapQuorum;
    }

    @Override
    public String describe() {
        return invariants()
                .newestMap()
                .map(map -> map.workers() + " " + map.mapVoters() + " " + map.partitions())
                .orElse("");
    }

    List<SimNode> nodes() {
        return nodes;
    }

    List<SimNode> workers() {
        return nodes.stream().filter(node -> node.database().isPresent()).toList();
    }

    NodeSettings settings() {
        return settings;
    }

    SimDisks disks() {
        return disks;
    }

    SimBus bus() {
        return bus;
    }
}
