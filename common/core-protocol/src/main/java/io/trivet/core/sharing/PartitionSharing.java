package io.trivet.core.sharing;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.PartitionMetadata;
import io.trivet.core.data.Row;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The plan that one partition follows, and its receipts from the other sites. The {@link PartitionMetadata} stores it,
 * so every leader of the partition knows it before it writes.
 *
 * @param installedUnder the ballot that stored the plan. Writes of this ballot may still follow the previous plan.
 * @param homeUpTo this site may write the prefixes whose home it became up to this plan version (rule new-home-waits)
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
     * @param round that round. Rows of earlier rounds may predate a purge (rule refuse-rounds-before-receipt).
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

    /** Returns the metadata with this state. The fencing numbers of keys that lose their home must not fall. */
    public PartitionMetadata storeIn(PartitionMetadata metadata, Optional<PartitionSharing> previous) {
        boolean losesHome = previous.stream()
                .flatMap(known -> known.plan.prefixes().stream())
                .anyMatch(prefix -> prefix.home().isPresent() && !hasHome(prefix.start()));
        return (losesHome ? withHomeNumbers(metadata) : metadata).withSites(SiteCodec.encode(this));
    }

    /** Returns the metadata that a new row of the key inherits. */
    public PartitionMetadata inheritedBy(Bytes key, PartitionMetadata metadata) {
        return hasHome(key) ? withHomeNumbers(metadata) : metadata;
    }

    /** Like {@link PartitionMetadata#covering}, but keeps the fencing numbers of homes apart. */
    public PartitionMetadata covering(PartitionMetadata metadata, Bytes key, Row tombstone) {
        PartitionMetadata raised = metadata.covering(tombstone);
        if (!hasHome(key)) {
            return raised;
        }
        long purged = Math.max(purgedHomeNumber, raised.fencingNumber());
        return new PartitionSharing(plan, planHash, self, installedUnder, homeUpTo, purged, receipts)
                .storeIn(raised.withFencingNumber(metadata.fencingNumber()), Optional.empty());
    }

    private PartitionMetadata withHomeNumbers(PartitionMetadata metadata) {
        return metadata.withFencingNumber(Math.max(metadata.fencingNumber(), purgedHomeNumber));
    }

    private boolean hasHome(Bytes keyOrPrefix) {
        return plan.prefixes().stream()
                .anyMatch(prefix -> prefix.home().isPresent() && keyOrPrefix.startsWith(prefix.start()));
    }

    Receipt receiptOf(SiteId site) {
        return receipts.getOrDefault(site, new Receipt(Ballot.NONE, 0));
    }
}
