package io.trivet.api;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The changes that an undo would make.
 *
 * @param to the time to which the keys return; empty for the previous version of a key
 * @param atomic whether the undo runs as one transaction
 * @param warnings sentences about values that are lost for good, about keys that may have an owner, and about the
 *     reasons for {@code needsForce}
 * @param needsForce whether the undo covers only a part of a transaction, or crosses a jump of the clocks
 */
public record UndoPlan(
        Optional<Instant> to, List<Step> steps, boolean atomic, List<String> warnings, boolean needsForce) {
    /** Creates a plan that needs no force. */
    public UndoPlan(Optional<Instant> to, List<Step> steps, boolean atomic, List<String> warnings) {
        this(to, steps, atomic, warnings, false);
    }

    /**
     * The plan for one key, with the time and the user of the key's newest change.
     *
     * @param action restore, revive, delete, skip, or unknown if the history lacks the earlier state
     * @param reason lock, expired, truncated or too-large
     * @param from the fencing number that the key must still have
     * @param to the fencing number of the version to restore, or 0
     */
    public record Step(
            String key,
            String action,
            Optional<String> reason,
            long from,
            long to,
            Instant changedAt,
            Optional<String> user) {

        /** Returns whether the step changes its key. */
        public boolean isWrite() {
            return List.of("restore", "revive", "delete").contains(action);
        }
    }

    /** Returns the steps whose earlier state is unknown. They prevent the undo, unless you use {@link #onlyWrites}. */
    public List<Step> unknown() {
        return steps.stream().filter(step -> step.action.equals("unknown")).toList();
    }

    /** Returns the keys that have changed, but that the undo leaves as they are. */
    public List<String> skipped() {
        return steps.stream().filter(step -> !step.isWrite()).map(Step::key).toList();
    }

    /** Returns a plan that runs even if its result may be a state that never existed. */
    public UndoPlan forced() {
        return new UndoPlan(to, steps, atomic, warnings);
    }

    /** Returns a plan with only the writes, which leaves the unknown keys as they are. */
    public UndoPlan onlyWrites() {
        return new UndoPlan(to, steps.stream().filter(Step::isWrite).toList(), atomic, warnings, needsForce);
    }

    /** Returns a plan that is not atomic. Use it after an undo has failed with the type {@code content-too-large}. */
    public UndoPlan inBatches() {
        return new UndoPlan(to, steps, false, warnings, needsForce);
    }
}
