package io.trivet.benchmark.system;

import io.trivet.benchmark.load.Load;
import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.benchmark.plan.Measurement.Subject;
import io.trivet.benchmark.system.ProcessStatistics.ProcessKind;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** A running system that the benchmark measures. Closing it stops all its processes. */
public interface SystemUnderTest extends AutoCloseable {
    /**
     * @param round counted from 0; rotates the nodes that get a connection more than the others
     */
    Load createLoad(Measurement measurement, int round);

    /** Stores the keys of the data set, from the key with this number on. */
    void preload(DataSet data, int firstKey);

    /** Does maintenance that would otherwise distort the measurements. */
    default void beforeRound() {}

    Map<ProcessKind, List<Long>> processes();

    default double cpuSeconds() {
        return new ProcessStatistics(processes())
                .cpuSeconds().values().stream().mapToDouble(Double::doubleValue).sum();
    }

    /** Groups the processes that store data by the machine that each would run on in production. */
    List<List<Long>> machines();

    DiskUsage diskUsage();

    /** Returns how often a leader has been replaced since the start. */
    long failovers();

    @Override
    void close();

    /** The started systems. While one is measured, the others keep running without load. */
    final class RunningSystems implements AutoCloseable {
        private final Map<Subject, SystemUnderTest> bySubject = new EnumMap<>(Subject.class);
        private final Deque<SystemUnderTest> started = new ArrayDeque<>();

        /** Starts the system that serves {@code subjects} if any of them is wanted. */
        public void startIfNeeded(Set<Subject> wanted, List<Subject> subjects, Supplier<SystemUnderTest> starter) {
            if (subjects.stream().anyMatch(wanted::contains)) {
                SystemUnderTest system = starter.get();
                started.push(system);
                subjects.forEach(subject -> bySubject.put(subject, system));
            }
        }

        public SystemUnderTest of(Subject subject) {
            return bySubject.get(subject);
        }

        public List<SystemUnderTest> all() {
            return List.copyOf(started);
        }

        /** Stops all systems in reverse order, even if one fails to stop. */
        @Override
        public void close() {
            if (!started.isEmpty()) {
                SystemUnderTest last = started.pop();
                try {
                    last.close();
                } finally {
                    close();
                }
            }
        }
    }
}
