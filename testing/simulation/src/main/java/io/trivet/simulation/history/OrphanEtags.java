package io.trivet.simulation.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tracks the ETags that no answered write created. Each must come from a different write of unknown outcome.
 *
 * <p>It also counts the unplaced calls that require each ETag. An ETag cannot be overwritten while any remain.
 */
final class OrphanEtags {
    private static final long UNLIMITED = Long.MAX_VALUE;

    private final int[] waiting;
    private final boolean[] assigned;
    private final long[] firstVersion;
    private final Map<Integer, List<Integer>> byValue = new HashMap<>();
    private final List<Integer> ofUnknownValue = new ArrayList<>();
    private final boolean mayBeLater;

    OrphanEtags(IndexedHistory history) {
        int size = history.etags.size();
        waiting = new int[size];
        assigned = new boolean[size];
        firstVersion = new long[size];
        mayBeLater = history.hasTouches;
        Arrays.fill(firstVersion, UNLIMITED);
        int[] value = new int[size];
        Arrays.fill(value, ValueIndex.NONE);
        boolean[] made = new boolean[size];
        for (IndexedCall op : history.answered) {
            note(op, value, made);
        }
        for (int etag = 0; etag < size; etag++) {
            if (!made[etag]) {
                List<Integer> list = value[etag] == ValueIndex.NONE
                        ? ofUnknownValue
                        : byValue.computeIfAbsent(value[etag], v -> new ArrayList<>());
                list.add(etag);
            }
        }
    }

    private void note(IndexedCall op, int[] value, boolean[] made) {
        if (op.requiredEtag() >= 0) {
            waiting[op.requiredEtag()]++;
            if (op.requiredVersion() != IndexedCall.ANY_PRESENT) {
                firstVersion[op.requiredEtag()] = Math.min(firstVersion[op.requiredEtag()], op.requiredVersion());
            }
        }
        if (op.etag() >= 0 && EtagIndex.createsEtag(op.call().result())) {
            made[op.etag()] = true;
        }
        if (op.etag() >= 0 && op.call().isRead()) {
            value[op.etag()] = op.value();
        }
    }

    /** Whether the step keeps the ETag, or no other unplaced call still requires it. */
    boolean mayLeave(KeyModel from, KeyModel to, IndexedCall by) {
        int etag = from.etag();
        return etag < 0 || etag == to.etag() || waiting[etag] == (by.requiredEtag() == etag ? 1 : 0);
    }

    boolean mayExpire(KeyModel state) {
        return state.etag() < 0 || waiting[state.etag()] == 0;
    }

    /** Returns the ETags that an unknown write leading to this state could have created, most likely first. */
    List<Integer> candidates(KeyModel state) {
        List<Integer> found = new ArrayList<>();
        for (int etag : byValue.getOrDefault(state.value(), List.of())) {
            addIfPossible(found, etag, state.version());
        }
        for (int etag : ofUnknownValue) {
            addIfPossible(found, etag, state.version());
        }
        return found;
    }

    private void addIfPossible(List<Integer> found, int etag, long version) {
        long first = firstVersion[etag];
        if (!assigned[etag] && (first == version || first > version && (mayBeLater || first == UNLIMITED))) {
            found.add(etag);
        }
    }

    /** Counts the ETags that were seen with this value and have no write yet. */
    int unassigned(int value) {
        int count = 0;
        for (int etag : byValue.getOrDefault(value, List.of())) {
            if (!assigned[etag]) {
                count++;
            }
        }
        return count;
    }

    void assign(int etag, boolean on) {
        if (etag >= 0) {
            assigned[etag] = on;
        }
    }

    void place(IndexedCall op) {
        if (op.requiredEtag() >= 0) {
            waiting[op.requiredEtag()]--;
        }
    }

    void unplace(IndexedCall op) {
        if (op.requiredEtag() >= 0) {
            waiting[op.requiredEtag()]++;
        }
    }
}
