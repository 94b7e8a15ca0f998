package io.trivet.register.leader;

import io.trivet.register.host.Settings;
import io.trivet.register.row.Bytes;
import io.trivet.register.row.Content;
import io.trivet.register.row.Floor;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * The keys that a leader keeps in memory, the longest unused first. Beyond a limit, idle ones that may be forgotten are
 * packed, and forgotten when there is no room for that either.
 */
public final class Keys {
    private static final int LOOKED_AT = 16;

    private final Leader leader;
    private final Map<Bytes, KeyQueue> queues = new LinkedHashMap<>(16, 0.75f, true);
    private final Packed packed;
    private long bytes;

    Keys(Leader leader) {
        this.leader = leader;
        this.packed = new Packed(leader);
    }

    KeyQueue get(Bytes key) {
        KeyQueue queue = queues.get(key);
        if (queue == null) {
            queue = new KeyQueue(leader, key);
            packed.unpack(queue);
            forgetSome(1);
            queues.put(key, queue);
        }
        return queue;
    }

    boolean contains(Bytes key) {
        return queues.containsKey(key) || packed.contains(key);
    }

    /**
     * A key may go only when nothing of it is pending and the leader's own acceptor holds exactly what is known: after
     * verification the own row is what the next operation on the key will believe.
     */
    private void forgetWhile(BooleanSupplier tooMuch, int lookedAt) {
        Iterator<KeyQueue> eldest = queues.values().iterator();
        for (int i = 0; i < lookedAt && tooMuch.getAsBoolean() && eldest.hasNext(); i++) {
            KeyQueue queue = eldest.next();
            boolean floor = queue.key().equals(Floor.KEY);
            if (!floor
                    && leader.host()
                            .rules()
                            .mayForget(queue.isIdle(), queue.knowledge().isHeld())) {
                eldest.remove();
                grew(-queue.knowledge().bytes());
                pack(queue);
            }
        }
    }

    private void forgetSome(int toCome) {
        forgetWhile(() -> isMore(toCome), LOOKED_AT);
    }

    void shrinkTo(long maxBytes) {
        forgetWhile(() -> bytes > maxBytes, queues.size());
    }

    /** Large values are not packed: each would displace thousands of small ones. */
    private void pack(KeyQueue queue) {
        if (queue.knowledge().isHeld() && !leader.isOver() && queue.knowledge().bytes() <= Content.LARGE) {
            packed.put(queue.key(), queue.knowledge().row());
        }
    }

    private boolean isMore(int toCome) {
        Settings.Sizes sizes = leader.settings().sizes();
        return queues.size() + toCome > sizes.knownKeys() || bytes > sizes.knownBytes();
    }

    /** A known value has become so much larger, or smaller. */
    void grew(long by) {
        if (leader.isOver()) {
            return;
        }
        bytes += by;
        if (by > 0) {
            forgetSome(0);
        }
        leader.lane().values().grew(this, by);
    }

    /** Known keys that the own acceptor does not hold yet: they cannot be forgotten. */
    List<KeyQueue> unheld() {
        return queues.values().stream()
                .filter(queue -> !queue.knowledge().isHeld())
                .toList();
    }

    /**
     * Of which the own acceptor may hold something else than what is known: whoever lists keys does not find these
     * stored as they are. A deletion, for instance, may be stored here and never be chosen.
     */
    public List<Bytes> unwritten() {
        return queues.values().stream()
                .filter(queue -> !queue.knowledge().isHeld() || queue.isInTurn())
                .map(KeyQueue::key)
                .toList();
    }

    List<KeyQueue> all() {
        return List.copyOf(queues.values());
    }

    /** More is kept than should be: because the own acceptor does not hold it yet, or nobody came since it could go. */
    boolean isFull() {
        return queues.size() > leader.settings().sizes().knownKeys()
                || bytes > 0 && leader.lane().values().isFull();
    }

    /** No room for this key, until others can be forgotten. */
    boolean isCrowded(Bytes key) {
        boolean tooMany = queues.size() > 2 * leader.settings().sizes().knownKeys() + LOOKED_AT;
        boolean tooLarge = bytes > leader.settings().sizes().knownBytes()
                && leader.lane().values().isFull();
        return (tooMany || tooLarge) && !queues.containsKey(key);
    }

    void beginAll() {
        all().forEach(KeyQueue::begin);
    }

    void end(int hint) {
        List<KeyQueue> all = new ArrayList<>(queues.values());
        queues.clear();
        leader.lane().values().remove(this, bytes);
        bytes = 0;
        if (leader.host().rules().forgetsPacked()) {
            packed.clear();
        }
        all.forEach(queue -> queue.end(hint));
    }
}
