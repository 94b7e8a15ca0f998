package io.trivet.bus;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** What one desk says to one address: gathers it within a turn, and counts what is unanswered. */
final class Line {
    private static final long AWAKE = 1_000;

    private final String address;
    private final boolean local;
    private final SendQueue queue;
    private final Supplier<Packing> packing;
    private List<Load> loads = new ArrayList<>();
    private int questions;
    private long bytes;

    private int gathered;
    private long flushedAt;
    private long heardAt = Long.MIN_VALUE / 2;

    /** @param local the desk with this address, if it is in this process */
    Line(Desk desk, String address, Optional<Desk> local) {
        this.address = address;
        this.local = local.isPresent();
        this.queue = new SendQueue(desk, address);
        this.packing = () -> local.isPresent() ? new LocalPacking(desk, local.get()) : new RemotePacking(desk, queue);
    }

    String address() {
        return address;
    }

    /** Whether it leads to a desk of the same process. */
    boolean isLocal() {
        return local;
    }

    /** Whether an answer with this return address may be one to what was asked here. */
    boolean leadsTo(String from) {
        return local ? Topics.isHere(from) : from.equals(address);
    }

    /** Returns false if there is no memory for the question. */
    boolean ask(Ask ask, long left) {
        Load load = load();
        ask.took(load.packing.add(new Parcel.Asked(ask.correlation(), left, ask.question())));
        if (ask.bytes() == Packing.NO_ROOM) {
            return false;
        }
        load.asks.add(ask);
        questions++;
        gathered++;
        bytes += ask.bytes();
        return true;
    }

    /** Returns false if there is no memory for the answer. */
    boolean answer(Parcel.Answered answered) {
        return load().packing.add(answered) != Packing.NO_ROOM;
    }

    private Load load() {
        if (loads.isEmpty() || loads.get(loads.size() - 1).packing.isFull()) {
            loads.add(new Load(packing.get(), new ArrayList<>()));
        }
        return loads.get(loads.size() - 1);
    }

    /** Sends what was gathered; returns the questions that have not left. */
    List<Ask> flush(long now) {
        List<Load> sent = loads;
        loads = new ArrayList<>();
        gathered = 0;
        flushedAt = now;
        List<Ask> stayed = new ArrayList<>();
        for (Load load : sent) {
            if (!load.packing.send()) {
                stayed.addAll(load.asks);
            }
        }
        return stayed;
    }

    /** The question is answered, or nobody waits for its answer any more. */
    void release(Ask ask) {
        questions--;
        bytes -= ask.bytes();
        queue.release(local ? 0 : ask.question().retainedBytes());
    }

    void close() {
        queue.close();
    }

    /** Somebody there is awake. */
    void heard(long now) {
        heardAt = now;
    }

    /** Whoever was frozen a moment ago seems to be for a while. */
    boolean isAwake(long now) {
        return now - heardAt <= AWAKE;
    }

    /** Whether to gather on: something sent later than that has not been answered, and there is room in the parcel. */
    boolean isKept(long since) {
        boolean full =
                loads.size() > 1 || !loads.isEmpty() && loads.get(0).packing.isFull();
        return !local && questions > gathered && flushedAt > since && !full;
    }

    int questions() {
        return questions;
    }

    /** Of questions that wait for their answers. */
    long bytes() {
        return bytes;
    }

    boolean isGathering() {
        return !loads.isEmpty();
    }

    boolean isIdle() {
        return questions == 0 && loads.isEmpty() && queue.isEmpty();
    }

    /** A parcel in the making, and the questions of this desk in it. */
    private record Load(Packing packing, List<Ask> asks) {}
}
