package io.trivet.simulation.mutant;

import io.trivet.core.consensus.protocol.Rules;
import io.trivet.core.routing.GatewayRules;
import io.trivet.simulation.world.SimStoreOptions;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The protocol with one rule broken.
 *
 * @param seeds from 1 on, within which it has to be caught
 * @param scenario what catches it, if seeds do not
 */
public record Mutant(
        String name,
        Rules rules,
        GatewayRules gatewayRules,
        UnaryOperator<SimStoreOptions> options,
        int seeds,
        Optional<Scenario> scenario) {
    private static final int USUAL_SEEDS = 2_000;

    public static final Mutant NONE = new Mutant("none", new Rules(), new GatewayRules(), options -> options);

    /** A schedule written by hand: what went wrong under this mutant, if anything did. */
    public interface Scenario {
        Optional<String> run(Mutant mutant);
    }

    private Mutant(String name, Rules rules, GatewayRules gatewayRules, UnaryOperator<SimStoreOptions> options) {
        this(name, rules, gatewayRules, options, USUAL_SEEDS, Optional.empty());
    }

    static Mutant of(String name, Rules rules) {
        return new Mutant(name, rules, new GatewayRules(), options -> options);
    }

    static Mutant of(String name, GatewayRules rules) {
        return new Mutant(name, new Rules(), rules, options -> options);
    }

    static Mutant of(String name, UnaryOperator<SimStoreOptions> options) {
        return new Mutant(name, new Rules(), new GatewayRules(), options);
    }

    Mutant within(int number) {
        return new Mutant(name, rules, gatewayRules, options, number, scenario);
    }

    Mutant directed(Scenario by) {
        return new Mutant(name, rules, gatewayRules, options, seeds, Optional.of(by));
    }

    public SimStoreOptions storeOptions(SimStoreOptions sound) {
        return options.apply(sound);
    }
}
