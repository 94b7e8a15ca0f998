package io.trivet.simulation.mutant;

import io.trivet.simulation.cluster.RunOptions;
import io.trivet.simulation.cluster.RunResult;
import io.trivet.simulation.cluster.Simulation;
import io.trivet.simulation.scenario.Scenario;
import java.util.Optional;

/** Runs seeds and scenarios. Callers reach the patched classes of a mutant through this interface. */
public interface Simulator {
    RunResult run(long seed, RunOptions options);

    /** Takes the name of a {@link Scenario}, because each class loader has its own copy of that enum. */
    Optional<String> runScenario(String name);

    /** Runs the classes of its own class loader. */
    final class Direct implements Simulator {
        @Override
        public RunResult run(long seed, RunOptions options) {
            return Simulation.run(seed, options);
        }

        @Override
        public Optional<String> runScenario(String name) {
            return Scenario.valueOf(name).run();
        }
    }
}
