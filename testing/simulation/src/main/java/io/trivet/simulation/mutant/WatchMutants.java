package io.trivet.simulation.mutant;

import static io.trivet.simulation.mutant.SourcePatch.in;

import java.util.List;

/** Bugs that make watchers see a change too early, too late, or never. */
final class WatchMutants {
    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "a change is reported before it is chosen",
                    100,
                    in("WatchFeedForwarder").insertAfter("extends SimulationListener {", """
                            @Override
                            public void onProposed(int partition, Bytes key, Row row, String reason) {
                                super.onProposed(partition, key, row, reason);
                                watchFeed.onChosen(partition, key, row);
                            }""")),
            Mutant.of(
                    "a new leader reports only rows of later ballots",
                    100,
                    in("MissedChangeScan").replace("!stamp.ballot().isBelow(since)", "stamp.ballot().isAbove(since)")),
            Mutant.of(
                    "a purged tombstone does not count as a gap",
                    200,
                    in("MissedChangeScan").replace("mayBeMissed(watermark.highestStamp(), since)", "false")),
            Mutant.of(
                    "a change buffer survives a cache invalidation",
                    10_000,
                    in("WatchFeed").replace("if (rowsKept)", "if (true)")),
            Mutant.of(
                    "a new leader scans before it is verified",
                    10_000,
                    in("WatchFeed")
                            .replace("scanning && leader.leadership().isVerified()", "scanning")
                            .remove("&& leader.leadership().isVerified()")),
            Mutant.of(
                    "expiries from before a watch are not loaded",
                    200,
                    in("ExpirySchedule").replace("unloaded.plus(added)", "unloaded")),
            Mutant.of(
                    "expiries of new writes are not scheduled",
                    200,
                    in("WatchFeed").remove("expiry.onChosen(partition, key, row);")),
            Mutant.of(
                    "expiries that do not fit are forgotten",
                    200,
                    in("ExpirySchedule").remove("markIncompleteFrom(byTime.last());")),
            Mutant.of(
                    "expiries stay with the former leader",
                    200,
                    in("WatchFeed").remove("expiry.onLeadershipEnded(partition);")));

    private WatchMutants() {}
}
