package io.trivet.membership;

import io.trivet.bus.Answering;
import io.trivet.bus.Courier;
import io.trivet.bus.Desk;
import io.trivet.bus.DeskSettings;
import io.trivet.bus.Desks;
import io.trivet.bus.Heartbeat;
import io.trivet.bus.Standing;
import io.trivet.bus.Topics;
import io.trivet.memory.MemoryBudget;
import io.trivet.node.cluster.Peer;
import io.trivet.node.cluster.Roster;
import io.trivet.node.cluster.RosterListener;
import io.trivet.simulation.world.SimScheduler;
import io.trivet.simulation.world.SimWallClock;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** One process among its neighbours: in the cluster, until it leaves. */
public final class InMemoryNode implements Courier, RosterListener {
    private static final long SILENT_AFTER_MILLIS = 2_000;
    private static final long HEARTBEAT_INTERVAL_MILLIS = 500;

    private final InMemoryNetwork street;
    private final String name;
    private final SimScheduler scheduler;
    private final Desks desks = new Desks(this, DeskSettings.DEFAULT, MemoryBudget.ofHeap());
    private final Roster nodeList;
    private final List<Buffer> published = new ArrayList<>();
    private boolean connected = true;

    InMemoryNode(InMemoryNetwork street, String name, long clock) {
        this.street = street;
        this.name = name;
        this.scheduler = new SimScheduler(street.virtualTime(), clock, SimWallClock.exact());
        this.nodeList = new Roster(scheduler::nowMillis, SILENT_AFTER_MILLIS, this);
        desks.joined(name, session());
    }

    public String session() {
        return "session-of-" + name;
    }

    public Optional<String> sessionIfAny() {
        return connected ? Optional.of(session()) : Optional.empty();
    }

    public String address(String desk) {
        return Topics.inbox(name, session(), desk);
    }

    public SimScheduler scheduler() {
        return scheduler;
    }

    public Roster nodeList() {
        return nodeList;
    }

    /** What it has published, the oldest first. */
    public List<Buffer> published() {
        return published;
    }

    public Desk openEndpoint(String desk, Answering answering) {
        Desk opened = desks.open(desk, scheduler, scheduler::deliver, () -> Standing.NONE, answering);
        street.open(address(desk), parcel -> scheduler.deliver(() -> opened.receive(parcel)));
        return opened;
    }

    /** Tells of itself twice a second, as long as it is not frozen. */
    public void startHeartbeats(Supplier<Heartbeat> heartbeat) {
        scheduler.schedule(HEARTBEAT_INTERVAL_MILLIS, () -> startHeartbeats(heartbeat));
        if (connected) {
            street.broadcast(heartbeat.get());
        }
    }

    /** It does nothing for so long, and then all that it has missed. */
    public void freeze(long millis) {
        scheduler.pause(street.virtualTime().now() + millis);
    }

    public void leave() {
        connected = false;
        desks.left();
    }

    @Override
    public boolean send(String address, Buffer parcel) {
        if (connected) {
            street.send(address, parcel);
        }
        return connected;
    }

    @Override
    public void publish(String topic, Buffer body) {
        published.add(body);
    }

    @Override
    public void arrived(Peer peer) {}

    @Override
    public void gone(Peer peer) {}
}
