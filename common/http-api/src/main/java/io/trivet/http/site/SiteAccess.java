package io.trivet.http.site;

import io.trivet.core.link.LinkException;
import io.trivet.core.link.SiteLinks;
import io.trivet.core.link.SiteRecords;
import io.trivet.http.backend.Backend;
import io.trivet.http.backend.UnavailableException;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.service.ClusterLookup;
import io.vertx.core.Future;

/** Gives endpoints the site's records, and turns their failures into problems. */
public final class SiteAccess {
    static final long TIMEOUT_MILLIS = 3_000;

    private SiteAccess() {}

    public static SiteRecords records(Backend backend) {
        return records(backend, TIMEOUT_MILLIS);
    }

    static SiteRecords records(Backend backend, long timeoutMillis) {
        return new SiteRecords(operation -> backend.operations().submit(operation.withTimeoutMillis(timeoutMillis)));
    }

    static SiteLinks.LocalSite local(Backend backend) {
        return SiteLinks.LocalSite.of(ClusterLookup.requireMap(backend.cluster()));
    }

    /** Use this only for steps that change nothing that a client can see. */
    public static <T> Future<T> unavailable(Throwable cause) {
        boolean expected = cause instanceof LinkException || cause instanceof UnavailableException;
        return Future.failedFuture(
                expected
                        ? new ProblemException(
                                ProblemType.UNAVAILABLE,
                                "Some keys of this site are unavailable. Nothing was changed. Retry in a moment.")
                        : cause);
    }
}
