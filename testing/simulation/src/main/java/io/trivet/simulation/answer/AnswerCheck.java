package io.trivet.simulation.answer;

import io.trivet.simulation.answer.KeyTimeline.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Compares each answer with the states that its keys may have had during the request. Fencing numbers order the states
 * of a key, so this needs no search. All times come from one clock, and all calls from one thread.
 *
 * <p>An answer may show a write whose own response has not arrived yet, so answers wait for {@link #judge}.
 */
public final class AnswerCheck {
    private final NavigableMap<String, KeyTimeline> keys = new TreeMap<>();
    private final List<Waiting> waiting = new ArrayList<>();
    private final NavigableMap<Long, Long> leaderChanges = new TreeMap<>();
    private final AnswerCounts counts;

    /**
     * One request, from its sending to its answer.
     *
     * @param kind the name under which it is counted
     * @param text describes it in a violation
     */
    public record Request(String kind, long from, long until, Object text) {}

    private record Waiting(Request request, Supplier<Optional<String>> violation) {}

    public AnswerCheck(AnswerCounts counts) {
        this.counts = counts;
    }

    public void addState(String key, TrueState state) {
        timeline(key).add(state);
    }

    /** Only a backup may show the state that a transaction has not applied yet. BackupCut checks that it commits. */
    public void addIntent(String key, TrueState state) {
        timeline(key).addIntent(state);
    }

    /** A client has learned at this time that the key has reached this fencing number. */
    public void confirm(String key, long number, long time) {
        timeline(key).onSeen(KeyTimeline.rankOf(number), time);
    }

    /** Add the periods in the order of time. */
    public void addLeaderChange(long from, long until) {
        leaderChanges.put(from, until);
    }

    /** Each key may be from another time during the request. */
    public void addPage(Request request, ShownPage page) {
        add(request, () -> check(request, page, false));
    }

    /** All keys must be from one moment during the request. */
    public void addSnapshot(Request request, ShownPage page) {
        add(request, () -> check(request, page, true));
    }

    private Optional<String> check(Request request, ShownPage page, boolean isOneMoment) {
        PageRules rules = new PageRules(page, selected(page.selection()));
        Optional<String> violation = rules.checkForm()
                .or(() -> rules.checkKeys(request.from, request.until))
                .or(() -> isOneMoment ? rules.checkOneMoment(request.from, request.until) : Optional.empty());
        if (violation.isEmpty()) {
            rules.markSeen(request.until);
        }
        return violation.map(reason -> reason + ". The answer was " + page.entries() + (page.hasNext() ? "…" : ""));
    }

    /** @param weight how much a selected key adds to the total, such as 1 for a count */
    public void addTotal(Request request, Selection selection, ToLongFunction<TrueState> weight, long total) {
        add(request, () -> {
            long least = 0;
            long most = 0;
            for (KeyTimeline timeline : selected(selection).values()) {
                LongSummaryStatistics weights = timeline.possible(request.from, request.until).stream()
                        .map(Step::state)
                        .mapToLong(state -> selection.shows(state) ? weight.applyAsLong(state) : 0)
                        .summaryStatistics();
                least += weights.getMin();
                most += weights.getMax();
            }
            boolean fits = least <= total && total <= most;
            return fits ? Optional.empty() : Optional.of(total + " is not between " + least + " and " + most);
        });
    }

    /** For a snapshot that was refused, because it had more keys than this limit. */
    public void addTooLarge(Request request, Selection selection, int limit) {
        add(request, () -> {
            long most = selected(selection).values().stream()
                    .filter(key -> key.possible(request.from, request.until).stream()
                            .anyMatch(step -> step.state().isPresent()))
                    .count();
            return Optional.of("at most " + most + " keys existed").filter(text -> most <= limit);
        });
    }

    /** For an answer that the client cannot read, or that is wrong whatever the keys are. */
    public void addViolation(Request request, String reason) {
        add(request, () -> Optional.of(reason));
    }

    /** For a request that has ended with an error that the reference allows, or without an answer. */
    public void addFailure(String kind) {
        counts.addUnjudged(kind);
    }

    void add(Request request, Supplier<Optional<String>> violation) {
        waiting.add(new Waiting(request, violation));
    }

    /** Returns the first violation. Call this only when all states that the answers may show have been added. */
    public Optional<String> judge() {
        // An answer limits what later ones may show, so the earlier answers come first.
        List<Waiting> due = waiting.stream()
                .sorted(Comparator.comparingLong(each -> each.request.until))
                .toList();
        waiting.clear();
        for (Waiting answer : due) {
            Request request = answer.request;
            Optional<String> violation = answer.violation.get();
            if (violation.isPresent()) {
                return Optional.of("wrong " + request.kind + " from " + request.from + " to " + request.until + ", "
                        + request.text + ": " + violation.get());
            }
            Map.Entry<Long, Long> change = leaderChanges.floorEntry(request.until);
            counts.addJudged(request.kind, change != null && change.getValue() >= request.from);
        }
        return Optional.empty();
    }

    /** Bounds the memory of a long run. No later answer or event may show a state that had ended by this time. */
    public void forgetBefore(long time) {
        keys.values().forEach(timeline -> timeline.forgetBefore(time));
    }

    KeyTimeline timeline(String key) {
        return keys.computeIfAbsent(key, first -> new KeyTimeline());
    }

    SortedMap<String, KeyTimeline> selected(Selection selection) {
        SortedMap<String, KeyTimeline> selected =
                new TreeMap<>(keys.subMap(selection.prefix(), selection.prefix() + Character.MAX_VALUE));
        selected.keySet().removeIf(key -> !selection.contains(key));
        return selected;
    }
}
