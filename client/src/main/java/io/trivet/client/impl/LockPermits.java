package io.trivet.client.impl;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/** Takes a free permit. A list only suggests candidates; the conditional write of a holder key decides. */
final class LockPermits {
    private final LockStore store;
    private final LockSpec spec;

    LockPermits(LockStore store, LockSpec spec) {
        this.store = store;
        this.spec = spec;
    }

    /** The result is empty if all permits are taken. A lucky first guess saves the list. */
    Future<Optional<KeyLease>> tryTake() {
        return claim(ThreadLocalRandom.current().nextInt(spec.permits()))
                .compose(lease -> lease.isPresent() || spec.permits() == 1
                        ? Future.succeededFuture(lease)
                        : freePermits().compose(free -> claimFirst(free.iterator())));
    }

    private Future<List<Integer>> freePermits() {
        return store.keys(spec.holderPrefix(), LockSpec.MAX_PERMITS)
                .map(Set::copyOf)
                .map(taken -> {
                    List<Integer> free = new ArrayList<>();
                    IntStream.range(0, spec.permits())
                            .filter(permit -> !taken.contains(spec.holderKey(permit)))
                            .forEach(free::add);
                    // Clients that arrive together should try different permits.
                    Collections.shuffle(free);
                    return free;
                });
    }

    private Future<Optional<KeyLease>> claimFirst(Iterator<Integer> permits) {
        return permits.hasNext()
                ? claim(permits.next())
                        .compose(lease -> lease.isPresent() ? Future.succeededFuture(lease) : claimFirst(permits))
                : Future.succeededFuture(Optional.empty());
    }

    private Future<Optional<KeyLease>> claim(int permit) {
        return store.claim(spec, spec.holderKey(permit), permit);
    }
}
