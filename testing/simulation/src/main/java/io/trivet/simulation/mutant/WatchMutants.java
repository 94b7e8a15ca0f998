package io.trivet.simulation.mutant;

import static io.trivet.simulation.mutant.SourcePatch.in;

import io.trivet.simulation.scenario.Scenario;
import java.util.List;

/** Bugs that make watchers see a change too early, too late, or never. */
final class WatchMutants {
    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "report-only-chosen-rows: a change is reported before it is chosen",
                    100,
                    in("LaneEvents").insertAfter("implements ConsensusListener {", """
                            @Override
                            public void onProposed(int partition, Bytes key, Row row, String reason) {
                                watchFeed.onChosen(partition, key, row);
                            }""")),
            Mutant.of(
                    "scan-for-missed-changes: a new leader reports only rows of later ballots",
                    100,
                    in("MissedChangeScan").replace("!stamp.ballot().isBelow(since)", "stamp.ballot().isAbove(since)")),
            Mutant.of(
                    "scan-for-missed-changes: a scan misses a touch",
                    in("MissedChangeScan")
                            .replace("mayBeMissed(row.stamp(), since)", "mayBeMissed(row.state().etag(), since)")),
            Mutant.of(
                    "scan-for-missed-changes: a resumed watch compares the numbers of different leaders",
                    in("WatchCatchUp")
                            .replace("from.position()::equals", "now -> now.sequence() <= from.position().sequence()")),
            Mutant.of(
                    "report-every-gap: a purged tombstone does not count as a gap",
                    200,
                    in("MissedChangeScan").replace("mayBeMissed(metadata.highestStamp(), since)", "false")),
            Mutant.of(
                    "report-every-gap: a change buffer survives a cache invalidation",
                    Scenario.WATCH_OF_INTERRUPTED_LEADER,
                    in("WatchFeed").replace("if (rowsKept)", "if (true)")),
            Mutant.of(
                    "scan-for-missed-changes: a new leader scans before it is verified",
                    Scenario.WATCH_OF_UNVERIFIED_LEADER,
                    in("WatchFeed").remove("&& leader.leadership().isVerified()")),
            Mutant.of(
                    "full-response-keeps-ballot: a full response claims the newest ballot",
                    Scenario.FULL_RESPONSE_THEN_FAILOVER,
                    in("ChangeBuffer").replace("buffered.getValue().stamp().ballot()", "lastBallot")),
            Mutant.of(
                    "poll-again-for-new-prefix: a response without a new prefix counts",
                    Scenario.POLL_WITHOUT_NEW_PREFIX,
                    in("ChangePoller").remove("&& !lacksKeys")),
            Mutant.of(
                    "start-once-prefix-is-polled: a watcher joins the live stream before its prefix is polled",
                    2_000,
                    in("WatchHub").remove(".filter(session -> poller.covers(session.filter()))")),
            Mutant.of(
                    "answer-polls-in-time: a watched change does not end the wait",
                    2_000,
                    in("WatchFeed").replace("open.poll.keys().matches(key)", "false")),
            Mutant.of(
                    "reset-only-for-own-prefix: a gap in the live stream resets every watcher",
                    2_000,
                    in("WatchSession").replace("!filter.isStream()", "true")),
            Mutant.of(
                    "catch-up-after-gap: a watcher does not catch up after a gap",
                    2_000,
                    in("WatchSession").remove("behind.putIfAbsent(partition, known);")),
            Mutant.of(
                    "catch-up-after-gap: a watcher gets an id while it catches up",
                    Scenario.RESUME_DURING_CATCH_UP,
                    in("WatchSession").replace("return ready && behind.isEmpty();", "return ready;")),
            Mutant.of(
                    "reset-only-for-own-prefix: other keys count towards the limit of a scan",
                    2_000,
                    in("MissedChangeScan").remove("key.startsWith(prefix) &&")),
            Mutant.of(
                    "scan-for-missed-changes: a scan serves another prefix",
                    2_000,
                    in("WatchFeed").remove("last.prefix.equals(prefix) &&")),
            Mutant.of(
                    "scan-for-missed-changes: a scan serves an older ballot",
                    Scenario.SCAN_OF_LATER_BALLOT,
                    in("WatchFeed").remove("&& last.since.equals(since)")),
            Mutant.of(
                    "scan-for-missed-changes: a scan lacks the changes since its start",
                    Scenario.WRITE_AFTER_SCAN,
                    in("ChangeBuffer").remove("later.forEach(change -> newest.put(change.key(), change));")),
            Mutant.of(
                    "scan-for-missed-changes: a scan counts although later changes are dropped",
                    Scenario.DROPPED_WRITE_AFTER_SCAN,
                    in("WatchFeed").remove("|| !entry.buffer.reaches(scan.start)")),
            Mutant.of(
                    "poll-exactly-watched-partitions: a watch asks one leader for keys outside a group",
                    200,
                    in("WatchScope").replace("filter.prefix().array()", "(filter.prefix() + \"/@g/\").getBytes()")),
            Mutant.of(
                    "expire-watched-keys-promptly: expiries from before a watch are not loaded",
                    200,
                    in("ExpirySchedule").replace("unloaded.plus(added)", "unloaded")),
            Mutant.of(
                    "expire-watched-keys-promptly: expiries of new writes are not scheduled",
                    200,
                    in("WatchFeed").remove("expiry.onChosen(partition, key, row);")),
            Mutant.of(
                    "expire-watched-keys-promptly: expiries that do not fit are forgotten",
                    200,
                    in("ExpirySchedule").remove("markIncompleteFrom(byTime.last());")),
            Mutant.of(
                    "expire-watched-keys-promptly: expiries stay with the former leader",
                    200,
                    in("WatchFeed").remove("expiry.onLeadershipEnded(partition);")));

    private WatchMutants() {}
}
