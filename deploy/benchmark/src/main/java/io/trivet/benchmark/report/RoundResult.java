package io.trivet.benchmark.report;

import io.trivet.benchmark.load.LoadSample;
import io.trivet.benchmark.system.ProcessKind;
import java.util.Map;

/**
 * A cell in one round.
 *
 * @param cpuSeconds seconds by kind of process
 * @param walBytes bytes that went into logs of changes meanwhile
 * @param memoryMegabytes megabytes afterwards
 * @param heapMegabytes megabytes in the heap of the worker that has most
 */
public record RoundResult(
        LoadSample sample,
        Map<ProcessKind, Double> cpuSeconds,
        long walBytes,
        Map<ProcessKind, Double> memoryMegabytes,
        double heapMegabytes) {}
