package io.trivet.http.site;

import io.trivet.core.link.SiteRecords;
import io.trivet.core.link.SiteReport;
import io.trivet.core.sharing.ProposedPlan;
import io.trivet.core.sharing.SiteId;
import io.trivet.core.sharing.SiteOffer;
import io.trivet.core.sharing.SitePlan;
import io.trivet.http.backend.Backend;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Describes the plan and the links of this site in JSON. */
public final class SiteStatus {
    /** The active controller stores a report every second. */
    private static final long STALE_MILLIS = 10_000;

    private static final String NO_CONTROLLER = "No controller runs the links. Check that one is up.";

    private SiteStatus() {}

    /** Returns the body of {@code GET /v1/sites}. The timeout holds for each of its two reads. */
    public static Future<JsonObject> read(Backend backend, long timeoutMillis) {
        SiteRecords records = SiteAccess.records(backend, timeoutMillis);
        return records.offer().map(SiteRecords.Stored::value).compose(offer -> {
            Future<SiteReport> stored =
                    offer.equals(SiteOffer.NONE) ? Future.succeededFuture(SiteReport.NONE) : records.report();
            return stored.map(report -> toJson(offer, report, backend.clock().millis()));
        });
    }

    static JsonObject toJson(SiteOffer offer, SiteReport report, long wallClockMillis) {
        SitePlan plan = offer.plan();
        ProposedPlan proposal = offer.proposal();
        boolean active = report.confirms(offer);
        if (offer.equals(SiteOffer.NONE) || active && plan.isEmpty()) {
            return JsonObject.of("state", "none", "links", new JsonArray());
        }
        JsonObject json = JsonObject.of("state", active ? "active" : "waiting");
        if (!active || report.obstacle().isPresent()) {
            json.put("reason", report.obstacle().orElse("The active controller has not yet started the plan."));
        }
        JsonObject sites = new JsonObject();
        proposal.urls().forEach((site, urls) -> sites.put(site, new JsonArray(urls)));
        json.put("site", proposal.self())
                .put("proposal", JsonObject.of("sites", sites, "prefixes", prefixes(proposal.homes())));
        if (!plan.isEmpty()) {
            JsonArray names = new JsonArray(
                    plan.sites().keySet().stream().map(SiteId::name).toList());
            json.put(
                    "plan",
                    JsonObject.of("version", plan.version(), "sites", names, "prefixes", prefixes(plan.homes())));
        }
        JsonArray links = new JsonArray();
        boolean stale = wallClockMillis - report.at() > STALE_MILLIS;
        for (SiteReport.Link link : report.links()) {
            links.add(
                    stale
                            ? toJson(
                                    new SiteReport.Link(
                                            link.source(),
                                            SiteReport.State.DOWN,
                                            link.completeAt(),
                                            Optional.of(NO_CONTROLLER)),
                                    wallClockMillis)
                            : toJson(link, report.at()));
        }
        return json.put("links", links);
    }

    private static JsonObject toJson(SiteReport.Link link, long wallClockMillis) {
        JsonObject json = new JsonObject()
                .put("site", link.source().name())
                .put("state", link.state().name().toLowerCase(Locale.ROOT).replace('_', '-'))
                .put("lag_ms", link.lagMillis(wallClockMillis));
        link.error().ifPresent(error -> json.put("error", error));
        return json;
    }

    private static JsonObject prefixes(Map<String, Optional<String>> homes) {
        JsonObject json = new JsonObject();
        homes.forEach((prefix, home) ->
                json.put(prefix, home.map(site -> JsonObject.of("home", site)).orElseGet(JsonObject::new)));
        return json;
    }
}
