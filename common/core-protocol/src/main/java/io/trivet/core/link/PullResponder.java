package io.trivet.core.link;

import io.trivet.api.impl.KeyHash;
import io.trivet.core.FutureSequence;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.sharing.SiteId;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** Answers the pulls of other sites. Any node can do this, because it keeps no state. */
public final class PullResponder {
    private final SiteRecords records;
    private final LinkRequestClient transport;
    private final SiteLinks.LocalSite site;
    private final LinkSettings settings;

    /**
     * @param cluster the identity that the plan gives the source
     * @param cursors one for each partition of the source, or none at the start
     */
    public record Request(
            int planVersion, long planHash, SiteId source, String cluster, SiteId target, List<PullCursor> cursors) {}

    /**
     * @param received for each partition of the target, the ballot below which the source has all rows. It is empty if
     *     the source has pulled nothing under this plan.
     * @param pages lacks the partitions that are unavailable, or for which there was no room
     * @param failure why a partition is unavailable
     */
    public record Response(
            long round,
            List<Ballot> received,
            int partitions,
            SortedMap<Integer, PullPage> pages,
            Optional<String> failure) {}

    public PullResponder(
            SiteRecords records, LinkRequestClient transport, SiteLinks.LocalSite site, LinkSettings settings) {
        this.records = records;
        this.transport = transport;
        this.site = site;
        this.settings = settings;
    }

    /**
     * The order matters. No round from this one on may read rows before the source has received what it reports
     * (rule purge-only-with-receipts). A round must also begin before it reads rows (rule wait-for-session-token).
     *
     * @param isLate ends the response early. A slow site would otherwise never answer within the timeout.
     */
    public Future<Response> pull(Request request, BooleanSupplier isLate) {
        if (!request.cluster.equals(site.cluster())) {
            return Future.failedFuture(new LinkException("this cluster was restored or recovered, or is another site"));
        }
        return records.progress(request.target, request.source)
                .map(stored -> received(stored.value(), request))
                .compose(received ->
                        records.beginRound().compose(round -> new Round(request, round).read(received, isLate)));
    }

    private static List<Ballot> received(LinkProgress progress, Request request) {
        return progress.planVersion() == request.planVersion
                ? progress.cursors().stream().map(PullCursor::since).toList()
                : List.of();
    }

    /** Collects the pages of one response. */
    private final class Round {
        private final Request request;
        private final long number;
        private final SortedMap<Integer, PullPage> pages = new TreeMap<>();

        private Optional<String> failure = Optional.empty();
        private long bytes;

        Round(Request request, long number) {
            this.request = request;
            this.number = number;
        }

        /** Each round has another order, so that full responses do not starve the last partitions. */
        Future<Response> read(List<Ballot> received, BooleanSupplier isLate) {
            List<Integer> order = IntStream.range(0, site.partitions())
                    .boxed()
                    .sorted(Comparator.comparingLong(partition ->
                            KeyHash.hash(Bytes.utf8(number + "/" + partition).array())))
                    .toList();
            return FutureSequence.forEachInBatches(
                            order, partition -> isLate.getAsBoolean() ? Future.succeededFuture() : readPage(partition))
                    .map(all -> new Response(number, received, site.partitions(), pages, failure));
        }

        private Future<Void> readPage(int partition) {
            if (bytes >= settings.pullBytes()) {
                return Future.succeededFuture();
            }
            PullCursor cursor = partition < request.cursors.size() ? request.cursors.get(partition) : PullCursor.START;
            return transport
                    .send(new LinkRequest.Read(partition, request.planHash, cursor))
                    .transform(page -> {
                        if (page.failed()) {
                            failure = Optional.of("partition " + partition + ": "
                                    + page.cause().getMessage());
                        } else if (bytes < settings.pullBytes()) {
                            pages.put(partition, page.result().withoutWritesOf(request.target));
                            bytes += page.result().estimatedBytes();
                        }
                        return Future.succeededFuture();
                    });
        }
    }
}
