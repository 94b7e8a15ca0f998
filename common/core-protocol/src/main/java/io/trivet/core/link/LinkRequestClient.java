package io.trivet.core.link;

import io.vertx.core.Future;

/** Reaches the leaders of this site on behalf of links. */
@FunctionalInterface
public interface LinkRequestClient {
    /** Asks the worker that was last known to lead the partition. Fails if no response arrives in time. */
    Future<PullPage> send(LinkRequest request);
}
