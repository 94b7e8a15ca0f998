package io.trivet.simulation.workload;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.RowStamp;
import io.trivet.simulation.run.SeededRandom;
import java.util.Map;

/** Chooses a client's next operation. Every value put is a unique number, so every value can be incremented. */
final class RandomOperations {
    private RandomOperations() {}

    record Choice(Bytes key, Operation.Action action, Precondition condition) {
        @Override
        public String toString() {
            return action.getClass().getSimpleName() + " " + key + detail()
                    + (condition.equals(Precondition.NONE) ? "" : " if " + condition);
        }

        private String detail() {
            return action instanceof Operation.Action.Put put ? " = " + put.value() : "";
        }
    }

    static Choice choose(SeededRandom random, TestedCluster cluster, Map<Bytes, RowStamp> etags) {
        Bytes key = cluster.key(random.below(cluster.profile().shape().keys()));
        int draw = random.below(100);
        if (draw < 35) {
            return new Choice(key, new Operation.Action.Get(), Precondition.NONE);
        }
        if (draw < 52) {
            return new Choice(key, put(random, cluster), Precondition.NONE);
        }
        if (draw < 60) {
            return new Choice(
                    key, put(random, cluster), random.oneIn(4) ? Precondition.ifPresent() : Precondition.ifAbsent());
        }
        if (draw < 74) {
            return conditional(random, cluster, key, etags);
        }
        if (draw < 86) {
            return new Choice(key, new Operation.Action.Delete(), Precondition.NONE);
        }
        if (draw < 94) {
            return new Choice(key, new Operation.Action.Increment(random.between(1, 3)), Precondition.NONE);
        }
        // An expiry would soon hide that a watcher has missed the touch.
        boolean expires = cluster.profile().load().expiry() && random.oneIn(2);
        long ttl = expires ? random.between(50, 800) : Operation.Action.NO_TTL;
        return new Choice(key, new Operation.Action.Touch(ttl), Precondition.NONE);
    }

    private static Choice conditional(
            SeededRandom random, TestedCluster cluster, Bytes key, Map<Bytes, RowStamp> etags) {
        RowStamp etag = etags.getOrDefault(key, RowStamp.NONE);
        Operation.Action action = random.oneIn(5) ? new Operation.Action.Delete() : put(random, cluster);
        if (etag.equals(RowStamp.NONE)) {
            return new Choice(
                    key,
                    put(random, cluster),
                    random.oneIn(2) ? Precondition.ifNextVersion(1) : Precondition.ifAbsent());
        }
        return new Choice(key, action, Precondition.ifMatch(etag));
    }

    static Operation.Action put(SeededRandom random, TestedCluster cluster) {
        boolean expires = cluster.profile().load().expiry() && random.oneIn(3);
        long ttl = expires ? random.between(30, 600) : Operation.Action.NO_TTL;
        return new Operation.Action.Put(Bytes.utf8(Long.toString(cluster.nextValue())), "text/plain", ttl);
    }
}
