package io.trivet.simulation.answer;

import io.trivet.simulation.answer.KeyTimeline.Step;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Keeps a copy of a prefix from one watcher's lists and events, as the guide to watches says, and checks both. */
public final class WatchMirror {
    private record Copy(ShownEntry entry, Set<String> fields) {}

    private final AnswerCheck check;
    private final Selection selection;
    private final Map<String, Copy> copies = new TreeMap<>();
    private Map<String, Long> ranksInStream = new HashMap<>();
    private boolean isListing = true;

    public WatchMirror(AnswerCheck check, Selection selection) {
        this.check = check;
        this.selection = selection;
    }

    /** A new stream may repeat states that are older than those of the previous stream. */
    public void onConnected() {
        ranksInStream = new HashMap<>();
    }

    /** @param fields the names of the fields that the watcher has asked for */
    public void onEvent(AnswerCheck.Request request, ShownEntry event, Set<String> fields) {
        Map<String, Long> ranks = ranksInStream;
        check.add(request, () -> checkEvent(event, fields, ranks, request.until()));
        copies.put(event.name(), new Copy(event, fields));
    }

    private Optional<String> checkEvent(ShownEntry event, Set<String> fields, Map<String, Long> ranks, long time) {
        if (!selection.contains(event.name())) {
            return Optional.of(event + " is outside the prefix");
        }
        KeyTimeline timeline = check.timeline(event.name());
        List<Step> possible = timeline.since(ranks.getOrDefault(event.name(), 0L), time);
        for (Step step : possible) {
            if (step.state().isShownBy(event, fields)) {
                ranks.put(event.name(), step.rank());
                timeline.onSeen(step.rank(), time);
                return Optional.empty();
            }
        }
        return Optional.of(event + " is none of the states since the key's last event: " + possible);
    }

    /** Call this after a reset, and when a stream starts without resuming. */
    public void onListStarted() {
        isListing = true;
        copies.clear();
    }

    /** The events since the start of the list override its entries. The caller has the list itself checked. */
    public void onListed(List<ShownEntry> entries, Set<String> fields) {
        isListing = false;
        entries.forEach(entry -> copies.putIfAbsent(entry.name(), new Copy(entry, fields)));
    }

    public boolean isListing() {
        return isListing;
    }

    /** Returns empty if the copy has the newest state of each key. */
    public Optional<String> difference(long now) {
        if (isListing) {
            return Optional.of("the list has not ended");
        }
        Set<String> keys = new TreeSet<>(check.selected(selection).keySet());
        keys.addAll(copies.keySet());
        return keys.stream().flatMap(key -> difference(key, now).stream()).findFirst();
    }

    public Optional<String> difference(String key, long now) {
        List<Step> newest = check.timeline(key).newest(now);
        return newest.stream().anyMatch(step -> isCopied(key, step.state()))
                ? Optional.empty()
                : Optional.of("the copy of " + key + " is " + copies.get(key) + " instead of " + newest);
    }

    /** A watcher need not hear of each tombstone of a key that it knows to be absent. */
    private boolean isCopied(String key, TrueState state) {
        Copy copy = copies.get(key);
        boolean isAbsent = copy == null || copy.entry.type() != ShownEntry.Type.KEY;
        return isAbsent ? !state.isPresent() : state.isShownBy(copy.entry, copy.fields);
    }
}
