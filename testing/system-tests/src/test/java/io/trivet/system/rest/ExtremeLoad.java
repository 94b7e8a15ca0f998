package io.trivet.system.rest;

import java.util.function.Consumer;

/**
 * One extreme but legal load.
 *
 * @param isEssential whether {@code -Dshort} runs it too
 * @param hasFault whether it breaks something, which may cause failovers
 */
public record ExtremeLoad(String name, Consumer<LoadRun> steps, boolean isEssential, boolean hasFault) {
    static ExtremeLoad of(String name, Consumer<LoadRun> steps) {
        return new ExtremeLoad(name, steps, false, false);
    }

    ExtremeLoad essential() {
        return new ExtremeLoad(name, steps, true, hasFault);
    }

    ExtremeLoad withFault() {
        return new ExtremeLoad(name, steps, isEssential, true);
    }
}
