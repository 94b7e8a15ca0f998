package io.trivet.core.link;

import io.trivet.core.FutureSequence;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyHash;
import io.trivet.core.sites.SiteId;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Answers the pulls of other sites. Any node can do this, because it keeps no state. */
public final class PullSource {
    private final SiteRecords records;
    private final LinkTransport transport;
    private final int partitions;
    private final LinkSettings settings;

    /** @param cursors one for each partition of the source, or none at the start */
    public record Request(int planVersion, long planHash, SiteId target, List<FeedCursor> cursors) {}

    /**
     * @param received for each partition of the target, the ballot below which the source has all rows. It is empty if
     *     the source has pulled nothing under this plan.
     * @param pages lacks the partitions that are unavailable, or for which there was no room
     */
    public record Response(long round, List<Ballot> received, int partitions, SortedMap<Integer, FeedPage> pages) {}

    public PullSource(SiteRecords records, LinkTransport transport, int partitions, LinkSettings settings) {
        this.records = records;
        this.transport = transport;
        this.partitions = partitions;
        this.settings = settings;
    }

    /**
     * The order matters. All rows of this round and of later rounds must be read after the source has received what it
     * reports (L7), and after the round has begun (L13).
     */
    public Future<Response> pull(Request request) {
        return records.progress(request.target)
                .map(stored -> received(stored.value(), request))
                .compose(received -> records.beginRound()
                        .compose(round -> readPages(request, round)
                                .map(pages -> new Response(round, received, partitions, pages))));
    }

    private static List<Ballot> received(LinkProgress progress, Request request) {
        return progress.planVersion() == request.planVersion
                ? progress.cursors().stream().map(FeedCursor::since).toList()
                : List.of();
    }

    /** Each round begins with another partition, so that a full response does not starve the last ones. */
    private Future<SortedMap<Integer, FeedPage>> readPages(Request request, long round) {
        List<Integer> order =
                new ArrayList<>(IntStream.range(0, partitions).boxed().toList());
        Collections.rotate(order, (int)
                Math.floorMod(KeyHash.hash(Bytes.utf8("" + round).array()), (long) partitions));
        SortedMap<Integer, FeedPage> pages = new TreeMap<>();
        long[] bytes = {0};
        return FutureSequence.forEachInBatches(
                        order,
                        partition -> bytes[0] >= settings.pullBytes()
                                ? Future.succeededFuture()
                                : readPage(request, partition)
                                        .onSuccess(page -> {
                                            pages.put(partition, page);
                                            bytes[0] += page.estimatedBytes();
                                        })
                                        .<Void>mapEmpty()
                                        .otherwiseEmpty())
                .map(pages);
    }

    private Future<FeedPage> readPage(Request request, int partition) {
        FeedCursor cursor = partition < request.cursors.size() ? request.cursors.get(partition) : FeedCursor.START;
        return transport.send(new FeedRequest.Read(partition, request.planHash, cursor));
    }
}
