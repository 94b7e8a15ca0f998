package io.trivet.core.consensus.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.replica.ConsensusFixtures;
import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class JoiningReplicaSyncTest {
    private static final long TAKES = 20;

    private final ManualScheduler scheduler = new ManualScheduler();
    private final JoiningReplicaSync.Throttle fills = new JoiningReplicaSync.Throttle(
            ConsensusFixtures.isolatedEnvironment(scheduler, ConsensusSettings.DEFAULT));

    /** A sync that copies equally slow chunks until the test ends it. */
    private final class Endless {
        private final Promise<Void> end = Promise.promise();
        private final List<Long> brought = new ArrayList<>();

        void begin() {
            fills.run(end::future);
            next();
        }

        private void next() {
            if (!end.future().isComplete()) {
                fills.runChunk(1, this::bring).onComplete(rested -> next());
            }
        }

        private Future<Void> bring() {
            Promise<Void> done = Promise.promise();
            scheduler.schedule(TAKES, done::complete);
            return done.future().onSuccess(v -> brought.add(scheduler.nowMillis()));
        }
    }

    private List<Endless> begun(int count) {
        List<Endless> all = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Endless fill = new Endless();
            fill.begin();
            all.add(fill);
        }
        return all;
    }

    private static int brought(List<Endless> all) {
        return all.stream().mapToInt(fill -> fill.brought.size()).sum();
    }

    @Test
    void oneAloneDoesNotRest() {
        List<Endless> alone = begun(1);
        scheduler.advance(10 * TAKES);
        assertEquals(10, brought(alone));
    }

    @Test
    void manyTogetherAreNoMoreWorkThanOne() {
        List<Endless> many = begun(10);
        scheduler.advance(100 * TAKES);
        assertEquals(100, brought(many));
        assertTrue(many.stream().allMatch(fill -> fill.brought.size() == 10), "each gets its share");
    }

    @Test
    void whoIsLeftIsFasterOnceTheOthersAreThrough() {
        List<Endless> many = begun(10);
        scheduler.advance(10 * TAKES);
        many.subList(1, 10).forEach(fill -> fill.end.complete());
        scheduler.advance(20 * TAKES);
        assertTrue(
                many.get(0).brought.size() > 10,
                "it brought " + many.get(0).brought.size());
    }

    @Test
    void aFillThatFailsIsNoLongerCounted() {
        List<Endless> two = begun(2);
        two.get(1).end.fail("the joiner does not answer");
        scheduler.advance(10 * TAKES);
        assertEquals(10, two.get(0).brought.size());
    }

    @Test
    void noRestIsLong() {
        fills.run(() -> Promise.<Void>promise().future());
        fills.run(() -> Promise.<Void>promise().future());
        Promise<Void> slow = Promise.promise();
        Future<Void> rested = fills.runChunk(1, slow::future);
        scheduler.advance(60_000);
        slow.complete();
        assertFalse(rested.isComplete());
        scheduler.advance(2_000);
        assertTrue(rested.succeeded());
    }

    @Test
    void aPortionWaitsWhileOthersHoldTooManyBytes() {
        Promise<Void> large = Promise.promise();
        fills.run(() -> Promise.<Void>promise().future());
        fills.runChunk(4 << 20, large::future);
        Future<Void> next = fills.runChunk(1, Future::succeededFuture);
        scheduler.advance(1_000);
        assertFalse(next.isComplete());
        large.complete();
        scheduler.advance(1_000);
        assertTrue(next.succeeded());
    }
}
