package io.trivet.benchmark.system;

import java.util.regex.Pattern;

/** What a worker says of its heap, among its figures. */
final class Heap {
    private static final Pattern HEAP_USED = Pattern.compile("(?m)^jvm_memory_used_bytes\\{area=\"heap\".*} (\\S+)$");

    private Heap() {}

    static double parseHeapMegabytes(String metrics) {
        return HEAP_USED
                        .matcher(metrics)
                        .results()
                        .mapToDouble(pool -> Double.parseDouble(pool.group(1)))
                        .sum()
                / (1 << 20);
    }
}
