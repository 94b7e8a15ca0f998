package io.trivet.simulation.world;

import io.trivet.simulation.world.VirtualTime.Event;
import java.util.Arrays;

/** Keeps events of the distant future in a min-heap, and removes cancelled ones in bulk. */
final class EventHeap {
    private static final int MIN_SIZE_TO_COMPACT = 1 << 6;

    private Event[] heap = new Event[1 << 10];
    private int size;
    private int cancelled;

    int size() {
        return size;
    }

    long firstTime() {
        return heap[0].at();
    }

    void add(Event event) {
        event.setHeap(this);
        if (size == heap.length) {
            heap = Arrays.copyOf(heap, 2 * size);
        }
        siftUp(size++, event);
    }

    /** May return a cancelled event. */
    Event poll() {
        Event first = heap[0];
        Event last = heap[--size];
        heap[size] = null;
        if (size > 0) {
            siftDown(0, last);
        }
        first.setHeap(null);
        cancelled -= first.isCancelled() ? 1 : 0;
        return first;
    }

    /** Most timers are cancelled. Without compaction they would fill the heap long before they are due. */
    void onCancelled() {
        cancelled++;
        if (size > MIN_SIZE_TO_COMPACT && cancelled > size / 2) {
            compact();
        }
    }

    private void compact() {
        int kept = 0;
        for (int i = 0; i < size; i++) {
            if (!heap[i].isCancelled()) {
                heap[kept++] = heap[i];
            }
        }
        Arrays.fill(heap, kept, size, null);
        size = kept;
        cancelled = 0;
        for (int i = (size - 2) / 2; i >= 0 && size > 1; i--) {
            siftDown(i, heap[i]);
        }
    }

    private void siftUp(int from, Event event) {
        int hole = from;
        while (hole > 0) {
            int parent = (hole - 1) >>> 1;
            if (!event.isBefore(heap[parent])) {
                break;
            }
            heap[hole] = heap[parent];
            hole = parent;
        }
        heap[hole] = event;
    }

    private void siftDown(int from, Event event) {
        int hole = from;
        int child;
        while ((child = 2 * hole + 1) < size) {
            if (child + 1 < size && heap[child + 1].isBefore(heap[child])) {
                child++;
            }
            if (!heap[child].isBefore(event)) {
                break;
            }
            heap[hole] = heap[child];
            hole = child;
        }
        heap[hole] = event;
    }
}
