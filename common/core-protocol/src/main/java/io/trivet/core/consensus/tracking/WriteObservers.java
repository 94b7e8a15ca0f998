package io.trivet.core.consensus.tracking;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Row;
import io.trivet.core.quota.QuotaUse;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The observers of a leader's writes. The leader removes all of them when another leader may have written. So an
 * observer that is still here has seen every change since it was added.
 */
public final class WriteObservers {
    /** Copied for each change, so that an observer can remove itself during a call. */
    private List<Observer> observers = List.of();

    private int generation;

    /** Sees each row before and after its replication, and may delay it. */
    public interface Observer {
        /** The key's next row is not sent before the future succeeds. The observer must limit that time. */
        default Optional<Future<Void>> holdOn(Bytes key, Row row) {
            return Optional.empty();
        }

        /** The leader does not start the operation, and its gateway sends it again once the future has succeeded. */
        default Optional<Future<Void>> holdOn(Operation operation) {
            return Optional.empty();
        }

        default void onSent(Bytes key, Row row) {}

        /** The row is chosen, but the leader's cache still has the previous one. */
        default void onReplacing(Bytes key, Row row) {}

        default void onChosen(Bytes key, Row row) {}

        default void onPurged(Bytes key, Row tombstone) {}

        default boolean countsQuota() {
            return false;
        }

        /** Whether the key may grow by this much, although one of its quotas is full. */
        default boolean allowsBeyondQuota(Bytes key, QuotaUse growth) {
            return true;
        }
    }

    public void add(Observer observer) {
        observers = new ArrayList<>(observers);
        observers.add(observer);
    }

    public void remove(Observer observer) {
        observers = new ArrayList<>(observers);
        observers.remove(observer);
    }

    public boolean isEmpty() {
        return observers.isEmpty();
    }

    public boolean contains(Observer observer) {
        return observers.contains(observer);
    }

    public void clear() {
        observers = List.of();
        generation++;
    }

    /** Changes whenever the leader removes all observers. */
    public int generation() {
        return generation;
    }

    /** A write waits for one observer only, so that their delays cannot add up. */
    public Optional<Future<Void>> firstHold(Function<Observer, Optional<Future<Void>>> ask) {
        for (Observer observer : observers) {
            Optional<Future<Void>> hold = ask.apply(observer);
            if (hold.isPresent()) {
                return hold;
            }
        }
        return Optional.empty();
    }

    public void onSent(Bytes key, Row row) {
        for (Observer observer : observers) {
            observer.onSent(key, row);
        }
    }

    public void onReplacing(Bytes key, Row row) {
        observers.forEach(observer -> observer.onReplacing(key, row));
    }

    public void onPurged(Bytes key, Row tombstone) {
        observers.forEach(observer -> observer.onPurged(key, tombstone));
    }

    /** False until a new leader's first report about its quotas, which adds the observers that keep the allowances. */
    public boolean countQuotas() {
        return observers.stream().anyMatch(Observer::countsQuota);
    }

    public boolean allowBeyondQuota(Bytes key, QuotaUse growth) {
        return countQuotas() && observers.stream().allMatch(observer -> observer.allowsBeyondQuota(key, growth));
    }

    public void onChosen(Bytes key, Row row) {
        for (Observer observer : observers) {
            observer.onChosen(key, row);
        }
    }
}
