package io.trivet.benchmark.system;

import io.trivet.benchmark.plan.Subject;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** All that is measured. While one is, the others run, and nobody asks anything of them. */
public final class RunningSystems implements AutoCloseable {
    private final Map<Subject, SystemUnderTest> bySubject = new EnumMap<>(Subject.class);
    private final Deque<SystemUnderTest> started = new ArrayDeque<>();

    /** Starts one for these subjects if any of them is to be measured. */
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

    public Set<SystemUnderTest> of(List<Subject> subjects) {
        Set<SystemUnderTest> systems = new LinkedHashSet<>();
        subjects.forEach(subject -> systems.add(of(subject)));
        return systems;
    }

    public List<SystemUnderTest> all() {
        return List.copyOf(started);
    }

    /** Ends all of them, even if one of them does not end well. */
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
