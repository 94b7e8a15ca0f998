package io.trivet.simulation.answer;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Counts the answers of each kind, because a check that has judged nothing proves nothing. */
public final class AnswerCounts {
    private record Count(long judged, long duringChange, long unjudged) {
        Count plus(Count other) {
            return new Count(judged + other.judged, duringChange + other.duringChange, unjudged + other.unjudged);
        }

        @Override
        public String toString() {
            return judged + "/" + duringChange + "/" + unjudged;
        }
    }

    private final Map<String, Count> byKind = new TreeMap<>();

    public void addJudged(String kind, boolean duringChange) {
        byKind.merge(kind, new Count(1, duringChange ? 1 : 0, 0), Count::plus);
    }

    public void addUnjudged(String kind) {
        byKind.merge(kind, new Count(0, 0, 1), Count::plus);
    }

    public void add(AnswerCounts other) {
        other.byKind.forEach((kind, count) -> byKind.merge(kind, count, Count::plus));
    }

    /** Returns those of the kinds of which no answer was judged during a change of leader. */
    public List<String> missing(Collection<String> kinds) {
        return kinds.stream()
                .filter(kind -> !byKind.containsKey(kind) || byKind.get(kind).duringChange == 0)
                .toList();
    }

    @Override
    public String toString() {
        return "answers (judged/during a change of leader/not judged): " + byKind;
    }
}
