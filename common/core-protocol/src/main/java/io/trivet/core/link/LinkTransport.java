package io.trivet.core.link;

import io.trivet.core.sites.SiteId;
import io.vertx.core.Future;

/** The network of a node's links. Each call must fail if no response arrives in time. */
public interface LinkTransport extends FeedTransport {

    /** Asks any node of another site. */
    Future<PullSource.Response> pull(SiteId source, PullSource.Request request);
}
