package io.trivet.simulation.answer;

import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The keys that a request asks for. The order of strings is the order of their bytes, unless keys contain emojis.
 *
 * @param filter tests keys that have the prefix
 * @param after the last key or folder of the previous page
 */
public record Selection(
        String prefix,
        Predicate<String> filter,
        Comparator<String> order,
        Optional<String> delimiter,
        Optional<String> after,
        boolean withDeleted,
        boolean isBackup) {

    public static Selection of(String prefix) {
        return new Selection(
                prefix, key -> true, Comparator.naturalOrder(), Optional.empty(), Optional.empty(), false, false);
    }

    public Selection where(Predicate<String> test) {
        return new Selection(prefix, filter.and(test), order, delimiter, after, withDeleted, isBackup);
    }

    public Selection from(String start) {
        return where(key -> key.compareTo(start) >= 0);
    }

    public Selection below(String end) {
        return where(key -> key.compareTo(end) < 0);
    }

    public Selection reversed() {
        return new Selection(prefix, filter, order.reversed(), delimiter, after, withDeleted, isBackup);
    }

    public Selection withDelimiter(String text) {
        return new Selection(prefix, filter, order, Optional.of(text), after, withDeleted, isBackup);
    }

    public Selection after(String name) {
        return new Selection(prefix, filter, order, delimiter, Optional.of(name), withDeleted, isBackup);
    }

    public Selection andDeleted() {
        return new Selection(prefix, filter, order, delimiter, after, true, isBackup);
    }

    /** A backup shows what is stored, which includes an expired value without a tombstone, and an intent. */
    public Selection forBackup() {
        return new Selection(prefix, filter, order, delimiter, after, withDeleted, true);
    }

    public boolean contains(String key) {
        return key.startsWith(prefix)
                && filter.test(key)
                && (after.isEmpty() || order.compare(folderOf(key).orElse(key), after.get()) > 0);
    }

    public Optional<String> folderOf(String key) {
        return delimiter
                .filter(text -> key.indexOf(text, prefix.length()) >= 0)
                .map(text -> key.substring(0, key.indexOf(text, prefix.length()) + text.length()));
    }

    boolean shows(TrueState state) {
        return state.isPresent() || withDeleted && state.hasHistory();
    }
}
