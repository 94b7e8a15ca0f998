package io.trivet.system.cluster;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Tracks the current workers. This class is thread-safe. */
final class LocalWorkers {
    private final int port;

    private final Set<Integer> workers = new TreeSet<>();
    private final Set<Integer> lost = new TreeSet<>();
    private int last;

    /**
     * @param port the first controller's port; worker N listens on {@code port + N}
     */
    LocalWorkers(int port, int count) {
        this.port = port;
        for (int i = 0; i < count; i++) {
            grow();
        }
    }

    private NodeUnderTest node(int number) {
        return new NodeUnderTest("w" + number, port + number);
    }

    private static int number(String worker) {
        return Integer.parseInt(worker.substring(1));
    }

    /** Worker numbers are never reused. */
    synchronized NodeUnderTest grow() {
        workers.add(++last);
        return node(last);
    }

    synchronized int lastNumber() {
        return last;
    }

    synchronized void remove(String worker) {
        workers.remove(number(worker));
    }

    synchronized void lose(String worker) {
        lost.add(number(worker));
    }

    synchronized void replace(String worker) {
        lost.remove(number(worker));
    }

    synchronized List<NodeUnderTest> all() {
        return workers.stream().map(this::node).toList();
    }

    synchronized List<String> withData() {
        return workers.stream()
                .filter(number -> !lost.contains(number))
                .map(number -> "w" + number)
                .toList();
    }
}
