package io.trivet.controller.sites;

import io.trivet.core.data.Bytes;
import io.trivet.core.link.FeedPage;
import io.trivet.core.link.FeedRequest;
import io.trivet.core.link.FeedTransport;
import io.trivet.core.link.LinkCodec;
import io.trivet.core.link.LinkException;
import io.trivet.core.link.LinkTransport;
import io.trivet.core.link.PullSource;
import io.trivet.core.sites.SharedRow;
import io.trivet.core.sites.SiteCodec;
import io.trivet.core.sites.SiteId;
import io.trivet.core.sites.SiteOffer;
import io.trivet.core.sites.SiteProposal;
import io.trivet.http.service.RequestFieldParser;
import io.trivet.http.site.LinkEndpoints;
import io.trivet.telemetry.Metrics;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Connects the links with the leaders of this site and with the other sites, and checks what those send. */
final class SiteConnections implements LinkTransport {
    /** The highest MAX_VALUE_SIZE and the clocks. It also fits a version of each site in a prefix without a home. */
    private static final int MAX_ROW_BYTES = (2 << 20) + (64 << 10);

    private static final Pattern MEDIA_TYPE = Pattern.compile("[\\t -~]{0,255}");

    private final SiteHttpClient http;
    private final FeedTransport feeds;
    private final Metrics metrics;
    private final Map<String, List<String>> urls = new HashMap<>();

    SiteConnections(SiteHttpClient http, FeedTransport feeds, Metrics metrics) {
        this.http = http;
        this.feeds = feeds;
        this.metrics = metrics;
    }

    /** Keeps the URLs of other sites too. A link runs until the proposal that removes its site takes effect. */
    void useUrlsOf(SiteProposal proposal) {
        urls.putAll(proposal.urls());
    }

    Future<SiteOffer> offer(String site) {
        return http.call(site, urls.get(site), LinkEndpoints.OFFER_PATH, Bytes.EMPTY, SiteOffer::decode);
    }

    @Override
    public Future<FeedPage> send(FeedRequest request) {
        return feeds.send(request);
    }

    @Override
    public Future<PullSource.Response> pull(SiteId source, PullSource.Request request) {
        String site = source.name();
        if (!urls.containsKey(site)) {
            return Future.failedFuture(new LinkException("The new plan has no URL for the site " + site + "."));
        }
        return http.call(
                        site,
                        urls.get(site),
                        LinkEndpoints.PULL_PATH,
                        SiteCodec.encode(request, LinkCodec::writePull),
                        SiteConnections::decode)
                .onSuccess(response -> metrics.counter(
                                "site.pulled.rows", "Rows received from a linked site", "site", site)
                        .increment(response.pages().values().stream()
                                .mapToInt(page -> page.rows().size())
                                .sum()));
    }

    static PullSource.Response decode(Bytes body) {
        PullSource.Response sent = SiteCodec.decode(body, LinkCodec::readPulled);
        sent.pages().values().forEach(page -> page.rows().forEach(SiteConnections::check));
        return new PullSource.Response(
                sent.round(),
                sent.received(),
                sent.partitions(),
                sent.pages(),
                sent.failure().map(SiteHttpClient::shorten));
    }

    /** The workers rely on the limits that the HTTP API sets for clients. */
    private static void check(Bytes key, SharedRow row) {
        RequestFieldParser.key(key.array());
        boolean valid = SiteCodec.encode(row, SiteCodec::writeRow).length() <= MAX_ROW_BYTES
                && row.versions().stream()
                        .allMatch(version ->
                                MEDIA_TYPE.matcher(version.value().mediaType()).matches());
        if (!valid) {
            throw new LinkException("the key '" + key.text() + "' is too large or malformed. Replace it at that site.");
        }
    }
}
