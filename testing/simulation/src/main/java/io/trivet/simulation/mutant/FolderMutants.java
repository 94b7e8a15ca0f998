package io.trivet.simulation.mutant;

import static io.trivet.simulation.mutant.SourcePatch.in;

import io.trivet.simulation.scenario.Scenario;
import java.util.List;

/** Bugs in cached folders, in the witnesses of lists, and in groups. */
final class FolderMutants {
    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "observe-before-loading-folder: a chosen row does not update its folders",
                    in("FolderCache").remove("cache.update(partition, key, Optional.of(row));")),
            Mutant.of(
                    "observe-before-loading-folder: a chosen row updates only its innermost folder",
                    in("FolderCache").replace("byPrefix.lowerKey(prefix)", "null")),
            Mutant.of(
                    "observe-before-loading-folder: a folder that sorts in between hides the folders of a key",
                    in("FolderCache").insertBefore("int commonLength", "if (true) { return; }")),
            Mutant.of(
                    "observe-before-loading-folder: a folder misses the keys behind a cached subfolder",
                    in("FolderCache").replace("byPrefix.floorKey(Bytes.of(", "byPrefix.lowerKey(Bytes.of(")),
            Mutant.of(
                    "observe-before-loading-folder: the load of a folder overrides a later write",
                    Scenario.PUT_DURING_LOAD,
                    in("CachedFolder").replace("!items.containsKey(item.key())", "true")),
            Mutant.of(
                    "observe-before-loading-folder: the load of a folder brings back a deleted key",
                    Scenario.DELETE_DURING_LOAD,
                    in("CachedFolder").remove("|| !isLoaded")),
            Mutant.of(
                    "observe-before-loading-folder: a part of a folder is cached as the whole",
                    in("FolderCache").replace("page.more()", "false")),
            Mutant.of(
                    "folder-needs-same-leaders: a cached folder survives another leader",
                    Scenario.CACHE_AFTER_OTHER_LEADER,
                    in("WriteObservers").remove("generation++;")),
            Mutant.of(
                    "folder-needs-same-leaders: a cached folder serves other partitions",
                    in("CachedFolder").replace("leaders.serves(query.partitions())", "leaders.isUnchanged()")),
            Mutant.of(
                    "folder-needs-same-leaders: a list trusts an unchanged ballot",
                    Scenario.LIST_DURING_RENEWAL,
                    in("LeaderGroup")
                            .replace(
                                    "leader.get().observers().generation()",
                                    "leader.get().leadership().ballot().hashCode()")
                            .replace(
                                    "leaders.get(i).observers().generation()",
                                    "leaders.get(i).leadership().ballot().hashCode()")),
            Mutant.of(
                    "folder-waits-for-intents: a cached folder ignores intents",
                    Scenario.INTENT_IN_CACHED_FOLDER,
                    in("CachedFolder").replace("if (hasIntent ||", "if (")),
            Mutant.of(
                    "small-snapshot-checks-mark: a small snapshot ignores a change since its mark",
                    Scenario.WRITE_DURING_SMALL_SNAPSHOT,
                    in("LaneKeyListing").replace("answer.unchanged() ?", "mark(mark).succeeded() ?")),
            Mutant.of(
                    "list-with-a-witness: a list has no witness",
                    Scenario.LIST_BY_DAMAGED_LEADER,
                    in("ListProof").replace("needsWitness = !isCached", "needsWitness = false")),
            Mutant.of(
                    "list-with-a-witness: a list checks only the keys that its leader has",
                    in("CrossCheck").remove("copies.items().forEach(item -> different.add(item.key()));")),
            Mutant.of(
                    "list-with-a-witness: a witness leaves out an intent without a value",
                    Scenario.LIST_OF_LOST_INTENT,
                    in("CrossCheck")
                            .replace(".isWitnessedBy(query))", ".isWitnessedBy(query) && item instanceof ListedKey)")),
            Mutant.of(
                    "list-with-a-witness: a page goes on beyond the page of its witness",
                    Scenario.SHORT_PAGE_OF_WITNESS,
                    in("CrossCheck").remove("listed.endAt(copies.end());")),
            Mutant.of(
                    "witness-keeps-its-rows: a removed replica is the witness of a list",
                    Scenario.LIST_WITH_REMOVED_WITNESS,
                    in("PartitionReplica").replace("acceptor.hasItsRows()", "true")),
            Mutant.of(
                    "witness-keeps-its-rows: a witness drops its rows during its query",
                    Scenario.WITNESS_REMOVED_DURING_QUERY,
                    in("LaneScan").replace("hasRows ?", "true ?")),
            Mutant.of(
                    "witness-keeps-its-rows: a joining replica is the witness of a list",
                    Scenario.LIST_WITH_JOINING_WITNESS,
                    in("ListProof").remove("&& config.voters().contains(worker)")),
            Mutant.of(
                    "small-snapshot-checks-mark: a lane with several partitions sets its own mark",
                    Scenario.FAILOVER_BEFORE_OWN_MARK,
                    in("ClusterKeyListing").replace("lanes.partitions().size() == 1", "lanes.leaders().size() == 1")),
            Mutant.of(
                    "small-snapshot-checks-mark: several lanes set their own marks",
                    Scenario.WRITES_BETWEEN_OWN_MARKS,
                    in("ClusterKeyListing").replace("routes.lanes.partitions().size() == 1", "true")),
            Mutant.of(
                    "small-snapshot-checks-mark: a small snapshot reads a disputed key under a new mark",
                    Scenario.DISPUTE_IN_SMALL_SNAPSHOT,
                    in("CrossCheck").replace("step.query().isSmallSnapshot()", "false")),
            Mutant.of(
                    "list-with-a-witness: a list waits for a frozen witness",
                    Scenario.LIST_WITH_FROZEN_WITNESS,
                    in("WitnessChoice").remove("avoidedUntil.put(worker, scheduler.nowMillis() + AVOID_MILLIS);")),
            Mutant.of(
                    "read-doubtful-keys: a lane without leaders leaves out its disputed keys",
                    Scenario.RESIGNATION_DURING_DISPUTE,
                    in("LaneScan").insertAfter("if (!request.disputed().isEmpty()", " && !leaders.isEmpty()")),
            Mutant.of(
                    "folder-needs-whole-lane: a list with a delimiter repeats only some partitions of a lane",
                    Scenario.FOLDER_OF_TWO_LEADERS,
                    in("CrossCheck").replace("step.query().span().hasDelimiter()", "false")),
            Mutant.of(
                    "pages-skip-no-key: a list asks one leader for keys outside a group",
                    in("ClusterKeyListing")
                            .replace(
                                    "query.span().prefix().array()", "(query.span().prefix() + \"/@g/\").getBytes()")));

    private FolderMutants() {}
}
