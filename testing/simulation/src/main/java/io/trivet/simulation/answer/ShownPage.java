package io.trivet.simulation.answer;

import java.util.List;
import java.util.Set;

/**
 * A page as a client has received it.
 *
 * @param fields the names of the fields that the client has asked for
 * @param entries in the order of the answer, which counts only among entries of one type
 */
public record ShownPage(Selection selection, int limit, Set<String> fields, List<ShownEntry> entries, boolean hasNext) {
    /** Returns an answer that has no pages. */
    public static ShownPage whole(Selection selection, Set<String> fields, List<ShownEntry> entries) {
        return new ShownPage(selection, Integer.MAX_VALUE, fields, entries, false);
    }

    /** Returns the key or folder after which the next page must start. */
    public String lastName() {
        return entries.stream().map(ShownEntry::name).max(selection.order()).orElseThrow();
    }
}
