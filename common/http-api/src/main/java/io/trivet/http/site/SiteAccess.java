package io.trivet.http.site;

import io.trivet.core.backup.BackupSettings;
import io.trivet.core.data.Bytes;
import io.trivet.core.link.LinkException;
import io.trivet.core.link.SiteLinks;
import io.trivet.core.link.SiteRecords;
import io.trivet.core.routing.UnavailableException;
import io.trivet.core.sharing.SiteOffer;
import io.trivet.http.backend.Backend;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.service.ClusterLookup;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** Gives endpoints the site's records, and turns their failures into problems. */
public final class SiteAccess {
    static final long TIMEOUT_MILLIS = 3_000;

    private SiteAccess() {}

    public static SiteRecords records(Backend backend) {
        return records(backend, TIMEOUT_MILLIS);
    }

    public static SiteRecords records(Backend backend, long timeoutMillis) {
        return new SiteRecords(operation -> backend.operations().submit(operation.withTimeoutMillis(timeoutMillis)));
    }

    /** Returns the fields that the last frame of a backup of these keys has about linked sites. */
    public static Future<JsonObject> describeBackup(Backend backend, Bytes keys) {
        SiteRecords records = records(backend, BackupSettings.DEFAULTS.patienceMillis());
        return records.offer()
                .compose(offer -> records.restoredVersion()
                        .map(restored -> JsonObject.of(
                                "plan_version",
                                Math.max(
                                        offer.value().plan().version(),
                                        restored.value().orElse(0)),
                                "copies",
                                new JsonArray(copiesIn(offer.value(), keys)))));
    }

    /** Returns the shared prefixes that have another home, and that overlap with these keys. */
    private static List<String> copiesIn(SiteOffer offer, Bytes keys) {
        String self = offer.proposal().self();
        return offer.plan().prefixes().stream()
                .filter(prefix -> prefix.start().overlaps(keys))
                .filter(prefix ->
                        prefix.home().filter(home -> !home.name().equals(self)).isPresent())
                .map(prefix -> prefix.start().text())
                .toList();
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
