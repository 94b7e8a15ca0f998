package io.trivet.http.site;

import io.trivet.auth.UserRole;
import io.trivet.core.Scheduler;
import io.trivet.core.data.Bytes;
import io.trivet.core.format.Formats;
import io.trivet.core.link.LinkCodec;
import io.trivet.core.link.LinkSettings;
import io.trivet.core.link.PullResponder;
import io.trivet.core.link.SiteLinks;
import io.trivet.core.link.SiteRecords;
import io.trivet.core.sharing.SiteCodec;
import io.trivet.core.sharing.SiteOffer;
import io.trivet.core.sharing.SitePlan;
import io.trivet.http.backend.Backend;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.Caller;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.service.JsonReader;
import io.trivet.http.service.RequestFieldParser;
import io.vertx.core.Future;
import java.util.List;

/** Answers the controllers of other sites. */
public final class LinkEndpoints {
    public static final String OFFER_PATH = "/v1/sites/offer";
    public static final String PULL_PATH = "/v1/sites/pull";

    /** Sites upgrade at different times, so this query parameter names the format of a request and its response. */
    public static final String FORMAT = "format";

    /** Fits a cursor with the longest keys for each of 512 partitions. */
    public static final int MAX_PULL_BYTES = 1_100 << 10;

    private static final int SPARE_CURSORS = 4_096;
    private static final long MAX_READ_MILLIS = 2_500;

    private final Backend backend;
    private final Scheduler scheduler;
    private final SiteRecords records;

    public LinkEndpoints(Backend backend, Scheduler scheduler) {
        this.scheduler = scheduler;
        this.backend = backend;
        this.records = SiteAccess.records(backend);
    }

    /** A recovered cluster offers nothing until its operator has applied the plan again. */
    public Future<ApiResponse> offer(ApiRequest request) {
        requireKnownFormat(request);
        String cluster = SiteAccess.local(backend).cluster();
        return records.offer()
                .map(stored -> stored.value().proposal().cluster().equals(cluster) ? stored.value() : SiteOffer.NONE)
                .map(offer -> binary(offer.encode()))
                .recover(SiteAccess::unavailable);
    }

    public Future<ApiResponse> pull(ApiRequest request) {
        requireKnownFormat(request);
        SiteLinks.LocalSite site = SiteAccess.local(backend);
        // A pull that was meant for a larger site must still learn that its URL is wrong.
        PullResponder.Request pull = parse(request.body(), site.partitions() + SPARE_CURSORS);
        return records.offer()
                .compose(stored -> {
                    check(pull, stored.value().plan(), site, request.caller());
                    request.ticket().reserveResponse(LinkSettings.DEFAULTS.pullBytes());
                    long deadline = scheduler.nowMillis() + MAX_READ_MILLIS;
                    return new PullResponder(records, backend.linkRequests(), site, LinkSettings.DEFAULTS)
                            .pull(pull, () -> scheduler.nowMillis() > deadline);
                })
                .map(response -> binary(SiteCodec.encode(response, LinkCodec.PULLED)))
                .recover(SiteAccess::unavailable);
    }

    /** A later release falls back to one of the listed formats, so the type and the field must stay. */
    private static void requireKnownFormat(ApiRequest request) {
        long format =
                RequestFieldParser.integer(FORMAT, request.query().get(FORMAT).orElse(""), 1, Integer.MAX_VALUE);
        if (format != SiteCodec.FORMAT) {
            throw new ProblemException(
                            ProblemType.UNKNOWN_LINK_FORMAT,
                            "The request has link format " + format
                                    + ", but the site that received it knows only format " + SiteCodec.FORMAT
                                    + ". Nothing was changed. Upgrade the site with the older release.")
                    .withField("formats", List.of(SiteCodec.FORMAT));
        }
    }

    private static PullResponder.Request parse(byte[] body, int maxCursors) {
        var limited = Formats.of(LinkCodec.PULL::write, in -> LinkCodec.PULL.read(in.allowElements(maxCursors)));
        try {
            return SiteCodec.decode(Bytes.of(body), limited);
        } catch (IllegalArgumentException malformed) {
            throw JsonReader.malformed("The body is not the request of a linked site.");
        }
    }

    private static void check(PullResponder.Request pull, SitePlan plan, SiteLinks.LocalSite site, Caller caller) {
        if (!pull.cluster().equals(site.cluster())) {
            throw new ProblemException(
                    ProblemType.PLAN_REFUSED,
                    "This cluster is not the site that the plan names. If it was restored or recovered,"
                            + " apply the plan to it again. Otherwise correct the URL.");
        }
        boolean samePlan = pull.planHash() == plan.hash()
                && plan.sites().containsKey(pull.source())
                && plan.sites().containsKey(pull.target());
        if (!samePlan) {
            throw new ProblemException(
                    ProblemType.PLAN_REFUSED, "The two sites follow different plans. Run 'trivet sites' at both.");
        }
        if (caller.users().stream().noneMatch(user -> user.role() == UserRole.SITE)) {
            plan.prefixes().forEach(prefix -> caller.requireList(prefix.start()));
        }
    }

    private static ApiResponse binary(Bytes body) {
        return ApiResponse.of(200).body(RequestFieldParser.OCTET_STREAM, body.array());
    }
}
