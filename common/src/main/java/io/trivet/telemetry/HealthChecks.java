package io.trivet.telemetry;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;

/**
 * Whether this process is well, and why not. Live means that a restart would not help; ready means that requests sent
 * here are answered. A check looks at what is in memory and returns at once: any thread asks, and often.
 */
public final class HealthChecks {
    private final Map<String, Supplier<Optional<String>>> liveness = new ConcurrentSkipListMap<>();
    private final Map<String, Supplier<Optional<String>>> readiness = new ConcurrentSkipListMap<>();

    /** One look at one thing. */
    public record Check(String name, Optional<String> problem) {}

    /** All looks at one time. */
    public record Report(List<Check> checks) {
        public boolean isHealthy() {
            return checks.stream().allMatch(check -> check.problem().isEmpty());
        }
    }

    /** @param problem one sentence when something is wrong that only a restart mends */
    public HealthChecks addLivenessCheck(String name, Supplier<Optional<String>> problem) {
        liveness.put(name, problem);
        return this;
    }

    /** @param problem one sentence when requests had better go elsewhere */
    public HealthChecks addReadinessCheck(String name, Supplier<Optional<String>> problem) {
        readiness.put(name, problem);
        return this;
    }

    public Report liveness() {
        return report(liveness);
    }

    public Report readiness() {
        return report(readiness);
    }

    private static Report report(Map<String, Supplier<Optional<String>>> checks) {
        return new Report(checks.entrySet().stream()
                .map(check -> new Check(check.getKey(), problem(check.getValue())))
                .toList());
    }

    /** A check that breaks is trouble too, and must not take the report with it. */
    private static Optional<String> problem(Supplier<Optional<String>> check) {
        try {
            return check.get();
        } catch (RuntimeException e) {
            return Optional.of("the check itself failed: " + e);
        }
    }
}
