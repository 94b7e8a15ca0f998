package io.trivet.core.sharing;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.PurgeWatermark;
import io.trivet.core.data.Row;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The plan that one partition follows, and its receipts from the other sites. The {@link PurgeWatermark} stores it, so
 * every leader of the partition knows it before it writes.
 *
 * @param installedUnder the ballot that stored the plan. Writes of this ballot may still follow the previous plan.
 * @param homeUpTo this site may write the prefixes whose home it has become up to this version of the plan (L11)
 * @param purgedHomeNumber the highest fencing number of a purged key with a home. Other keys must not inherit it,
 *     because a restore would lower their numbers again.
 * @param receipts only those under this plan
 */
public record PartitionSharing(
        SitePlan plan,
        long planHash,
        SiteId self,
        Ballot installedUnder,
        int homeUpTo,
        long purgedHomeNumber,
        SortedMap<SiteId, Receipt> receipts) {

    /**
     * Another site has all rows of the partition below this ballot. This site has since merged a whole round of it.
     *
     * @param round that round. Rows from earlier rounds may be older than a purged tombstone (L8).
     */
    public record Receipt(Ballot ballot, long round) {}

    public PartitionSharing {
        receipts = Collections.unmodifiableSortedMap(new TreeMap<>(receipts));
        boolean heardFromAll = receipts.keySet().containsAll(plan.sitesBesides(self));
        if (heardFromAll) {
            homeUpTo = plan.version();
        }
    }

    /** Returns the state with this plan, unless the partition already has the same or a later one. */
    public static PartitionSharing install(
            Optional<PartitionSharing> present, SitePlan plan, SiteId self, Ballot ballot) {
        int homeUpTo = present.map(PartitionSharing::homeUpTo).orElse(0);
        long purged = present.map(PartitionSharing::purgedHomeNumber).orElse(0L);
        return present.filter(known -> known.plan.version() >= plan.version())
                .orElseGet(
                        () -> new PartitionSharing(plan, plan.hash(), self, ballot, homeUpTo, purged, new TreeMap<>()));
    }

    /** Changes only if the ballot rises, so that idle links cost the partition no writes. */
    public PartitionSharing with(SiteId site, Receipt receipt) {
        if (receipts.containsKey(site) && !receipt.ballot.isAbove(receipts.get(site).ballot)) {
            return this;
        }
        SortedMap<SiteId, Receipt> next = new TreeMap<>(receipts);
        next.put(site, receipt);
        return new PartitionSharing(plan, planHash, self, installedUnder, homeUpTo, purgedHomeNumber, next);
    }

    /** Returns empty if the key is not shared. */
    public Optional<SharedKeyRules> key(Bytes key) {
        return plan.prefixOf(key).map(prefix -> new SharedKeyRules(this, prefix));
    }

    /** Returns the watermark with this state. The fencing numbers of keys that lose their home must not fall. */
    public PurgeWatermark storeIn(PurgeWatermark watermark, Optional<PartitionSharing> previous) {
        boolean losesHome = previous.stream()
                .flatMap(known -> known.plan.prefixes().stream())
                .anyMatch(prefix -> prefix.home().isPresent() && !hasHome(prefix.start()));
        return (losesHome ? withHomeNumbers(watermark) : watermark).withSites(SiteCodec.encode(this));
    }

    /** Returns the watermark that a new row of the key inherits. */
    public PurgeWatermark inheritedBy(Bytes key, PurgeWatermark watermark) {
        return hasHome(key) ? withHomeNumbers(watermark) : watermark;
    }

    /** Like {@link PurgeWatermark#covering}, but keeps the fencing numbers of homes apart. */
    public PurgeWatermark covering(PurgeWatermark watermark, Bytes key, Row tombstone) {
        PurgeWatermark raised = watermark.covering(tombstone);
        if (!hasHome(key)) {
            return raised;
        }
        long purged = Math.max(purgedHomeNumber, raised.fencingNumber());
        return new PartitionSharing(plan, planHash, self, installedUnder, homeUpTo, purged, receipts)
                .storeIn(raised.withFencingNumber(watermark.fencingNumber()), Optional.empty());
    }

    private PurgeWatermark withHomeNumbers(PurgeWatermark watermark) {
        return watermark.withFencingNumber(Math.max(watermark.fencingNumber(), purgedHomeNumber));
    }

    private boolean hasHome(Bytes keyOrPrefix) {
        return plan.prefixes().stream()
                .anyMatch(prefix -> prefix.home().isPresent() && keyOrPrefix.startsWith(prefix.start()));
    }

    Receipt receiptOf(SiteId site) {
        return receipts.getOrDefault(site, new Receipt(Ballot.NONE, 0));
    }
}
