package io.trivet.simulation.answer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The states of one key in the order of their fencing numbers, and how far clients have seen the key come. */
final class KeyTimeline {
    /** The expiry of a value has no number until a tombstone is written, so it ranks between two numbers. */
    record Step(long rank, TrueState state) {}

    private final NavigableMap<Long, List<TrueState>> byNumber = new TreeMap<>();

    private final List<Step> intents = new ArrayList<>();

    /** The highest rank that any client had seen at each time. */
    private final NavigableMap<Long, Long> seenRanks = new TreeMap<>(Map.of(Long.MIN_VALUE, 0L));

    KeyTimeline() {
        add(TrueState.of(0, 0, Map.of(), Long.MIN_VALUE));
    }

    static long rankOf(long number) {
        return 2 * number;
    }

    void add(TrueState state) {
        byNumber.computeIfAbsent(state.number(), first -> new ArrayList<>()).add(state);
    }

    /** No request that starts after this time may show a lower rank. */
    void onSeen(long rank, long time) {
        if (rank > seenRanks.floorEntry(time).getValue()) {
            seenRanks.tailMap(time, true).values().removeIf(later -> later <= rank);
            seenRanks.put(time, rank);
        }
    }

    /** Returns the states that the key may have had at some time of this period, oldest first. */
    List<Step> possible(long from, long until) {
        return unexpired(since(seenRanks.lowerEntry(from).getValue(), until), from);
    }

    void addIntent(TrueState state) {
        intents.add(new Step(rankOf(state.number()), state));
    }

    /** Also returns the intents, and a value that has expired, unless a later write had replaced them. */
    List<Step> stored(long from, long until) {
        long rank = rankOf(seenRanks.lowerEntry(from).getValue() / 2);
        List<Step> steps = since(rank, until);
        intents.stream()
                .filter(step -> step.rank >= rank && step.state.earliest() <= until)
                .forEach(steps::add);
        steps.sort(Comparator.comparingLong(Step::rank));
        return steps;
    }

    List<Step> newest(long now) {
        return unexpired(since(rankOf(byNumber.lastKey()), now), now);
    }

    private List<Step> unexpired(List<Step> steps, long time) {
        steps.removeIf(
                step -> expiryOf(step.state).filter(end -> end.latest() < time).isPresent());
        return steps;
    }

    /** Returns the states from this rank on that may have begun by this time, oldest first. */
    List<Step> since(long rank, long until) {
        List<Step> steps = new ArrayList<>();
        byNumber.tailMap(rank / 2, true).forEach((number, states) -> {
            states.forEach(state -> steps.add(new Step(rankOf(number), state)));
            expiredAfter(states.getFirst()).ifPresent(gone -> steps.add(new Step(rankOf(number) + 1, gone)));
        });
        steps.removeIf(step -> step.rank < rank || step.state.earliest() > until);
        return steps;
    }

    private Optional<TrueState> expiredAfter(TrueState value) {
        return expiryOf(value)
                .map(end -> TrueState.of(value.number(), 0, end.fields(), Math.max(value.earliest(), end.earliest())));
    }

    /** A value has never expired if the very next write has continued its versions, even if that write was slow. */
    private Optional<TrueState.Expiry> expiryOf(TrueState value) {
        return value.expiry()
                .filter(end -> byNumber.getOrDefault(value.number() + 1, List.of()).stream()
                        .noneMatch(next -> next.version() == value.version() + 1));
    }

    void forgetBefore(long time) {
        Map.Entry<Long, Long> seen = seenRanks.lowerEntry(time);
        seenRanks.headMap(seen.getKey(), false).clear();
        byNumber.headMap(seen.getValue() / 2, false).clear();
    }
}
