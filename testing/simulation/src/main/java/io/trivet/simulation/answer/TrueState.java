package io.trivet.simulation.answer;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A state that a key has really had.
 *
 * @param number the fencing number. If states share it, as after the trim of a history, they count in any order.
 * @param version 0 for an absent key
 * @param fields all that any answer may show. A value may be a {@link Predicate} if the exact one is unknown.
 * @param earliest no answer can have shown the state before this time
 */
public record TrueState(
        long number,
        long version,
        Map<String, Object> fields,
        long earliest,
        boolean hasHistory,
        Optional<Expiry> expiry,
        Optional<String> transaction) {

    /**
     * The period in which a value ends, as far as the clocks agree.
     *
     * @param fields what the event of this expiry shows
     */
    public record Expiry(long earliest, long latest, Map<String, Object> fields) {}

    public static TrueState of(long number, long version, Map<String, Object> fields, long earliest) {
        return new TrueState(number, version, fields, earliest, false, Optional.empty(), Optional.empty());
    }

    public boolean isPresent() {
        return version > 0;
    }

    /** Whether the entry has all the wanted fields that this state has, with equal values, and no other field. */
    boolean isShownBy(ShownEntry entry, Set<String> wanted) {
        return isPresent() == (entry.type() == ShownEntry.Type.KEY)
                && wanted.containsAll(entry.fields().keySet())
                && wanted.stream()
                        .allMatch(name -> fits(fields.get(name), entry.fields().get(name)));
    }

    @SuppressWarnings("unchecked")
    private static boolean fits(Object expected, Object shown) {
        if (expected == null || shown == null) {
            return expected == shown;
        }
        return expected instanceof Predicate<?> test ? ((Predicate<Object>) test).test(shown) : expected.equals(shown);
    }
}
