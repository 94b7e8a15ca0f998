package io.trivet.simulation.mutant;

import io.trivet.simulation.node.HealingSimulation;
import io.trivet.simulation.node.Simulation;
import io.trivet.simulation.run.RunOptions;
import io.trivet.simulation.run.RunResult;
import io.trivet.simulation.scenario.Scenario;
import io.trivet.simulation.site.SiteSimulation;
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
            if (options.healing() || options.upgrades()) {
                return HealingSimulation.run(seed, options);
            }
            return options.sites() ? SiteSimulation.run(seed, options) : Simulation.run(seed, options);
        }

        @Override
        public Optional<String> runScenario(String name) {
            return Scenario.valueOf(name).run();
        }
    }
}
