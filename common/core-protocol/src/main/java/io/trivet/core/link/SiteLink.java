package io.trivet.core.link;

import io.trivet.core.FutureSequence;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Precondition;
import io.trivet.core.sharing.PartitionSharing;
import io.trivet.core.sharing.PulledRow;
import io.trivet.core.sharing.SharedRow;
import io.trivet.core.sharing.SiteId;
import io.trivet.core.sharing.SitePlan;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Pulls the changed rows of one other site under one plan, whichever site wrote them (rule forward-rows-of-all-sites).
 * Several nodes may run the same link at once without harm.
 */
final class SiteLink {
    /** Many merges at once share their commits. The size of a response bounds their bytes. */
    private static final int MERGES_AT_A_TIME = 256;

    private final SiteRecords records;
    private final LinkTransport transport;
    private final SitePlan plan;
    private final long planHash;
    private final SiteId self;
    private final SiteId source;
    private final int partitions;
    private final LinkHealth health;

    /** The ballot that each partition of this site has been told. */
    private final Map<Integer, Ballot> acknowledged = new HashMap<>();

    private Optional<Report> waiting = Optional.empty();
    private long askedAt;

    /** The source's rows from before a round count once that round is complete here (rule purge-only-with-receipts). */
    private record Report(long round, List<Ballot> received, long askedAt) {}

    SiteLink(
            SiteRecords records,
            LinkTransport transport,
            SitePlan plan,
            SiteId self,
            SiteId source,
            int partitions,
            LinkHealth health) {
        this.records = records;
        this.transport = transport;
        this.plan = plan;
        this.planHash = plan.hash();
        this.self = self;
        this.source = source;
        this.partitions = partitions;
        this.health = health;
    }

    /** Runs one pull, and returns whether the source has more rows waiting. */
    Future<Boolean> pull(long wallClockMillis) {
        askedAt = wallClockMillis;
        return records.progress(source, self).compose(stored -> {
            LinkProgress before = stored.value().under(plan);
            PullResponder.Request request = new PullResponder.Request(
                    plan.version(), planHash, source, plan.sites().get(source), self, before.cursors());
            return transport
                    .pull(source, request)
                    .compose(response ->
                            store(response, before, stored.unchanged()).map(done -> hasMore(response)));
        });
    }

    private Future<Void> store(PullResponder.Response response, LinkProgress before, Precondition unchanged) {
        LinkException.require(response.round() > before.round(), "the site " + source + " has lost data");
        if (response.pages().isEmpty()) {
            return Future.succeededFuture();
        }
        LinkProgress after = before.after(response);
        return mergeAll(response)
                .compose(merged -> records.storeProgress(source, self, after, unchanged))
                .compose(stored -> acknowledge(response, after));
    }

    /** An unavailable partition counts as a failure only when the others have nothing more to send. */
    private boolean hasMore(PullResponder.Response response) {
        boolean more = response.pages().values().stream().anyMatch(page -> !page.complete());
        if (!more && response.failure().isPresent()) {
            throw new LinkException(
                    "the site " + source + " cannot read " + response.failure().get());
        }
        return more
                || response.pages().size() < response.partitions()
                        && response.failure().isEmpty();
    }

    private Future<Void> mergeAll(PullResponder.Response response) {
        List<Map.Entry<Bytes, SharedRow>> rows = response.pages().values().stream()
                .flatMap(page -> page.rows().entrySet().stream())
                .toList();
        return FutureSequence.forEachInBatches(
                rows,
                MERGES_AT_A_TIME,
                row -> records.merge(row.getKey(), new PulledRow(planHash, source, response.round(), row.getValue())));
    }

    private Future<Void> acknowledge(PullResponder.Response response, LinkProgress progress) {
        Report report = waiting.orElse(new Report(response.round(), response.received(), askedAt));
        boolean complete = progress.roundUnderPlan() >= report.round;
        waiting = complete ? Optional.empty() : Optional.of(report);
        if (complete) {
            health.onCompleteRound(report.askedAt);
        }
        List<Integer> all =
                IntStream.range(0, complete ? partitions : 0).boxed().toList();
        return FutureSequence.forEachInBatches(all, partition -> acknowledge(partition, report));
    }

    /** After a failure, the next round tells the partition again. */
    private Future<Void> acknowledge(int partition, Report report) {
        Ballot ballot = partition < report.received.size() ? report.received.get(partition) : Ballot.NONE;
        if (ballot.equals(acknowledged.get(partition))) {
            return Future.succeededFuture();
        }
        PartitionSharing.Receipt receipt = new PartitionSharing.Receipt(ballot, report.round);
        return transport
                .send(new LinkRequest.Acknowledge(partition, planHash, source, receipt))
                .onSuccess(done -> acknowledged.put(partition, ballot))
                .mapEmpty();
    }
}
