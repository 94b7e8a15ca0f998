package io.trivet.core.consensus.protocol;

/**
 * The damage that one worker knows of.
 *
 * @param rows the damaged rows that were found in its database within the last day
 * @param unrepairableRows how many of these rows cannot be overwritten
 * @param keysInDoubt the keys that it cannot serve as leader; the damage may be on another worker
 */
public record DamageReport(long rows, long unrepairableRows, long keysInDoubt) {
    public static final DamageReport NONE = new DamageReport(0, 0, 0);

    public String describe(String worker) {
        String found = "Damaged rows on %s in the last day: %s, of which %s cannot be repaired."
                .formatted(worker, rows, unrepairableRows);
        String doubts = "Keys in doubt that %s leads: %s.".formatted(worker, keysInDoubt);
        return keysInDoubt == 0 ? found : rows == 0 ? doubts : found + " " + doubts;
    }

    /** Doubts come first, because a refill cannot copy a key in doubt. */
    public String advice(String worker) {
        if (keysInDoubt > 0) {
            return "Start the workers that are down. If none can return, run 'trivet scrub --resolve'.";
        }
        return unrepairableRows > 0
                ? "Run 'trivet refill' on " + worker + "."
                : "The repair is automatic. Check the disk of " + worker + ".";
    }
}
