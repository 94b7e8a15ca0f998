package io.trivet.controller.sites;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.link.LinkCodec;
import io.trivet.core.link.LinkException;
import io.trivet.core.link.LinkRequest;
import io.trivet.core.link.LinkRequestClient;
import io.trivet.core.link.LinkTransport;
import io.trivet.core.link.PullPage;
import io.trivet.core.link.PullResponder;
import io.trivet.core.sharing.ProposedPlan;
import io.trivet.core.sharing.SharedRow;
import io.trivet.core.sharing.SiteCodec;
import io.trivet.core.sharing.SiteId;
import io.trivet.core.sharing.SiteOffer;
import io.trivet.core.sharing.Version;
import io.trivet.http.service.OperationParser;
import io.trivet.http.service.RequestFieldParser;
import io.trivet.http.site.LinkEndpoints;
import io.trivet.telemetry.Metrics;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Connects the links with the leaders of this site and with the other sites, and checks what those send. */
final class SiteConnections implements LinkTransport {
    private final SiteHttpClient http;
    private final LinkRequestClient linkRequests;
    private final Metrics metrics;
    private final Map<String, List<String>> urls = new HashMap<>();

    SiteConnections(SiteHttpClient http, LinkRequestClient linkRequests, Metrics metrics) {
        this.http = http;
        this.linkRequests = linkRequests;
        this.metrics = metrics;
    }

    /** Keeps the URLs of other sites too. A link runs until the proposal that removes its site takes effect. */
    void useUrlsOf(ProposedPlan proposal) {
        urls.putAll(proposal.urls());
    }

    Future<SiteOffer> offer(String site) {
        return http.call(site, urls.get(site), LinkEndpoints.OFFER_PATH, Bytes.EMPTY, SiteOffer::decode);
    }

    @Override
    public Future<PullPage> send(LinkRequest request) {
        return linkRequests.send(request);
    }

    @Override
    public Future<PullResponder.Response> pull(SiteId source, PullResponder.Request request) {
        String site = source.name();
        if (!urls.containsKey(site)) {
            return Future.failedFuture(new LinkException("The new plan has no URL for the site " + site + "."));
        }
        return http.call(
                        site,
                        urls.get(site),
                        LinkEndpoints.PULL_PATH,
                        SiteCodec.encode(request, LinkCodec.PULL),
                        SiteConnections::decode)
                .onSuccess(response -> metrics.counter(
                                "site.pulled.rows", "Rows received from a linked site", "site", site)
                        .increment(response.pages().values().stream()
                                .mapToInt(page -> page.rows().size())
                                .sum()));
    }

    static PullResponder.Response decode(Bytes body) {
        PullResponder.Response sent = SiteCodec.decode(body, LinkCodec.PULLED);
        SortedMap<Integer, PullPage> pages = new TreeMap<>(sent.pages());
        pages.replaceAll((partition, page) -> {
            Map<Bytes, SharedRow> rows = new TreeMap<>(page.rows());
            rows.replaceAll(SiteConnections::check);
            return new PullPage(rows, page.cursor(), page.complete());
        });
        return new PullResponder.Response(
                sent.round(),
                sent.received(),
                sent.partitions(),
                pages,
                sent.failure().map(SiteHttpClient::shorten));
    }

    /** The workers rely on the limits that the HTTP API sets for clients. */
    private static SharedRow check(Bytes key, SharedRow row) {
        RequestFieldParser.key(key.array());
        if (!row.isWithinLimits()) {
            throw new LinkException("the key '" + key.text() + "' is too large or malformed. Replace it at that site.");
        }
        return new SharedRow(
                row.clock(),
                row.after(),
                row.versions().stream().map(SiteConnections::restorable).toList());
    }

    /** A restore would reject an invalid expiry or type. A refusal here would block the link. */
    private static Version restorable(Version sent) {
        long expiresAt = sent.expiresAt() == KeyState.NEVER
                ? KeyState.NEVER
                : Math.min(sent.expiresAt(), OperationParser.LAST_EXPIRY.toEpochMilli() - 1);
        KeyState.Content.Value value =
                RequestFieldParser.isMediaType(sent.value().mediaType())
                        ? sent.value()
                        : new KeyState.Content.Value(sent.value().bytes(), RequestFieldParser.OCTET_STREAM);
        return new Version(sent.site(), sent.count(), sent.writtenAt(), expiresAt, value);
    }
}
