package io.trivet.core.link;

import io.trivet.core.sharing.SiteId;
import io.vertx.core.Future;

/** The network of a node's links. Each call must fail if no response arrives in time. */
public interface LinkTransport extends LinkRequestClient {

    /** Asks any node of another site. */
    Future<PullResponder.Response> pull(SiteId source, PullResponder.Request request);
}
