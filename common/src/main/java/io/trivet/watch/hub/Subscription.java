package io.trivet.watch.hub;

import io.trivet.core.data.Bytes;
import io.vertx.core.Future;

/** Somebody who watches, until it is ended. */
public interface Subscription {
    /** Completes when every change of this key from then on is told. */
    Future<Void> covers(Bytes key);

    /** Nothing is told any more. */
    void end();
}
