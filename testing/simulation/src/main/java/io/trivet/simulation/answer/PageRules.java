package io.trivet.simulation.answer;

import io.trivet.simulation.answer.KeyTimeline.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Decides whether a page is right. Each key that it covers, shown or not, must have had a fitting state. */
final class PageRules {
    private final ShownPage page;
    private final Selection selection;
    private final Map<String, ShownEntry> shown = new HashMap<>();
    private final SortedMap<String, KeyTimeline> covered;
    private final Map<String, List<Step>> fitting = new HashMap<>();

    /** @param selected the keys of the page's selection */
    PageRules(ShownPage page, SortedMap<String, KeyTimeline> selected) {
        this.page = page;
        this.selection = page.selection();
        this.covered = new TreeMap<>(selected);
        page.entries().forEach(entry -> shown.put(entry.name(), entry));
        if (page.hasNext() && !shown.isEmpty()) {
            String last = page.lastName();
            covered.keySet().removeIf(key -> selection.order().compare(nameOf(key), last) > 0);
        }
    }

    private String nameOf(String key) {
        return selection.folderOf(key).orElse(key);
    }

    /** Returns the violation, if the page is wrong whatever the states of the keys are. */
    Optional<String> checkForm() {
        Map<ShownEntry.Type, String> previous = new EnumMap<>(ShownEntry.Type.class);
        for (ShownEntry entry : page.entries()) {
            String before = previous.put(entry.type(), entry.name());
            if (before != null && selection.order().compare(before, entry.name()) > 0) {
                return Optional.of(entry.name() + " is out of order");
            }
        }
        if (shown.size() < page.entries().size()) {
            return Optional.of("a name appears twice");
        } else if (shown.size() > page.limit()) {
            return Optional.of("the page exceeds its limit of " + page.limit());
        }
        return Optional.of("an empty page has a next page").filter(text -> page.hasNext() && shown.isEmpty());
    }

    /** Returns the violation, unless each key has had a fitting state at some time of this period. */
    Optional<String> checkKeys(long from, long until) {
        Set<String> unexplained = new TreeSet<>(shown.keySet());
        for (Map.Entry<String, KeyTimeline> timeline : covered.entrySet()) {
            String key = timeline.getKey();
            List<Step> possible = selection.isBackup()
                    ? timeline.getValue().stored(from, until)
                    : timeline.getValue().possible(from, until);
            List<Step> fits = new ArrayList<>(possible);
            fits.removeIf(step -> !fits(key, step.state()));
            if (possible.isEmpty()
                    && shown.containsKey(nameOf(key))
                    && !nameOf(key).equals(key)) {
                // The key waits for a transaction, but another key may have shown its folder meanwhile.
                continue;
            } else if (fits.isEmpty()) {
                return Optional.of(key + " is " + (shown.containsKey(nameOf(key)) ? "wrong" : "missing")
                        + ", because it could only be " + possible);
            } else if (fits.stream().map(Step::state).anyMatch(selection::shows)) {
                unexplained.remove(nameOf(key));
            }
            fitting.put(key, fits);
        }
        return unexplained.stream().findFirst().map(name -> "no selected key can explain the entry " + name);
    }

    private boolean fits(String key, TrueState state) {
        ShownEntry entry = shown.get(nameOf(key));
        if (entry == null) {
            return !selection.shows(state);
        } else if (selection.folderOf(key).isPresent()) {
            return entry.equals(ShownEntry.folder(nameOf(key)));
        }
        return entry.type() != ShownEntry.Type.FOLDER
                && selection.shows(state)
                && state.isShownBy(entry, page.fields());
    }

    /** Like {@link #checkKeys}, but all keys must have had their states at one moment, and no transaction is split. */
    Optional<String> checkOneMoment(long from, long until) {
        // If any moment fits, then so does the one at which the last of its states began.
        Set<Long> moments = new TreeSet<>();
        fitting.values()
                .forEach(steps -> steps.forEach(
                        step -> moments.add(Math.max(from, step.state().earliest()))));
        List<String> reasons = new ArrayList<>();
        for (long moment : moments) {
            Optional<String> reason = checkKeys(moment, moment).or(() -> checkTransactions(from, until));
            if (reason.isEmpty()) {
                return Optional.empty();
            }
            reasons.add("At " + moment + ", " + reason.get());
        }
        return reasons.stream().findFirst().map(first -> "no moment fits. " + first + ". " + reasons.getLast());
    }

    private Optional<String> checkTransactions(long from, long until) {
        Set<String> applied = new HashSet<>();
        Set<String> missing = new HashSet<>();
        fitting.forEach((key, fits) -> {
            List<Step> possible = covered.get(key).possible(from, until);
            applied.addAll(transactionsOf(
                    possible, step -> step.rank() <= fits.getFirst().rank()));
            missing.addAll(transactionsOf(
                    possible, step -> step.rank() > fits.getLast().rank()));
        });
        return Optional.of("a transaction is split").filter(text -> !Collections.disjoint(applied, missing));
    }

    private static List<String> transactionsOf(List<Step> steps, Predicate<Step> test) {
        return steps.stream()
                .filter(test)
                .flatMap(step -> step.state().transaction().stream())
                .toList();
    }

    /** Call this after a check has passed. No later request may show less than the oldest state that fits. */
    void markSeen(long time) {
        fitting.forEach((key, fits) -> covered.get(key).onSeen(fits.getFirst().rank(), time));
    }
}
