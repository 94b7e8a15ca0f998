package io.trivet.simulation.run;

import io.trivet.simulation.answer.AnswerCounts;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Counts the events of one or more runs, to show that the intended faults really occurred. */
public final class RunCounters {
    public long runs;
    public long operations;
    public long unknown;
    public long failed;
    public long retried;
    public long declined;
    public long lists;
    public long failedLists;
    public long cachedPages;
    public long elections;
    public long ballotRenewals;
    public long chosen;
    public long restamps;
    public long orphansOverwritten;
    public long purges;
    public long synced;
    public long configs;
    public long wipes;
    public long maps;
    public long verified;
    public long lanesLost;
    public long restored;
    public long damagedRows;
    public long doubts;
    public long undetectableRestores;
    public long events;
    public long watchEvents;
    public long resumed;
    public long resets;
    public long backups;
    public long transactions;
    public long committed;
    public long replayed;
    public long rounds;
    public long conflicts;
    public long plans;
    public long sessionMoves;
    public long homeWrites;
    public long upgrades;
    public long misfits;

    public final AnswerCounts answers = new AnswerCounts();

    /** The number of runs in which each limit has refused work, by its label. */
    public final Map<String, Long> runsAtLimit = new TreeMap<>();

    public void add(RunCounters other) {
        runs += other.runs;
        operations += other.operations;
        unknown += other.unknown;
        failed += other.failed;
        retried += other.retried;
        declined += other.declined;
        lists += other.lists;
        failedLists += other.failedLists;
        cachedPages += other.cachedPages;
        answers.add(other.answers);
        elections += other.elections;
        ballotRenewals += other.ballotRenewals;
        chosen += other.chosen;
        restamps += other.restamps;
        orphansOverwritten += other.orphansOverwritten;
        purges += other.purges;
        synced += other.synced;
        configs += other.configs;
        wipes += other.wipes;
        maps += other.maps;
        verified += other.verified;
        lanesLost += other.lanesLost;
        restored += other.restored;
        damagedRows += other.damagedRows;
        doubts += other.doubts;
        undetectableRestores += other.undetectableRestores;
        events += other.events;
        watchEvents += other.watchEvents;
        resumed += other.resumed;
        resets += other.resets;
        backups += other.backups;
        transactions += other.transactions;
        committed += other.committed;
        replayed += other.replayed;
        rounds += other.rounds;
        conflicts += other.conflicts;
        plans += other.plans;
        sessionMoves += other.sessionMoves;
        homeWrites += other.homeWrites;
        upgrades += other.upgrades;
        misfits += other.misfits;
        other.runsAtLimit.forEach((label, count) -> runsAtLimit.merge(label, count, Long::sum));
    }

    /** Leaves out the limits of the HTTP layer, which the simulation lacks. */
    public String describeLimits() {
        return runsAtLimit.entrySet().stream()
                .filter(limit -> !limit.getKey().startsWith("http-"))
                .map(limit -> limit.getKey() + " " + limit.getValue())
                .collect(Collectors.joining(", "));
    }

    @Override
    public String toString() {
        return "operations " + operations + " (unknown " + unknown + ", failed " + failed + ", declined " + declined
                + "), lists " + lists + " (failed " + failedLists + ", cached pages " + cachedPages + "), chosen "
                + chosen + ", elections " + elections + ", ballot renewals "
                + ballotRenewals
                + ", restamps "
                + restamps + ", orphans overwritten " + orphansOverwritten + ", purges " + purges + ", verified "
                + verified
                + ", configs " + configs + ", synced " + synced + ", wipes " + wipes + ", maps " + maps
                + ", lanes lost " + lanesLost + ", restored " + restored
                + (undetectableRestores == 0 ? "" : " (undetectable " + undetectableRestores + ")")
                + ", events " + events
                + (transactions == 0
                        ? ""
                        : ", transactions " + transactions + " (committed " + committed + ", replayed " + replayed
                                + ")")
                + (rounds == 0
                        ? ""
                        : ", rounds " + rounds + ", conflicts " + conflicts + ", plans " + plans + ", session moves "
                                + sessionMoves + ", writes at a home " + homeWrites)
                + (upgrades == 0 ? "" : ", finalized upgrades " + upgrades + ", refused nodes " + misfits)
                + (damagedRows == 0 ? "" : ", damaged rows " + damagedRows + " (doubts " + doubts + ")")
                + (backups == 0 ? "" : ", backups " + backups)
                + (watchEvents == 0
                        ? ""
                        : ", watch events " + watchEvents + ", resumed " + resumed + ", resets " + resets);
    }
}
