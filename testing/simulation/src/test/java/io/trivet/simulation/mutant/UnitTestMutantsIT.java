package io.trivet.simulation.mutant;

import static io.trivet.simulation.mutant.SourcePatch.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Has the mutants of the rules that the simulation does not reach, such as those of HTTP. A unit test catches each. */
final class UnitTestMutantsIT {
    static final List<TestedMutant> MUTANTS = List.of(
            new TestedMutant(
                    "stop-on-conflicting-rows: a replica with conflicting rows goes on",
                    "core.consensus.replica.LaneReplicasTest#conflictingRowsEndTheLeadership",
                    in("Acceptor").remove("conflictingKey = Optional.of(request.entries().get(index).key());")),
            new TestedMutant(
                    "bootstrap-with-all-voters: a majority of the map voters is enough",
                    "core.topology.BootstrapSafetyCheckTest#aMajorityOfMapVotersIsNotEnough",
                    in("BootstrapSafetyCheck")
                            .replace("missing.isPresent()", "discovered.size() <= mapVoters.size() / 2")
                            .insertBefore(".map(discovered::get)", ".filter(discovered::containsKey)")),
            new TestedMutant(
                    "reset-if-id-lacks-partition: any id resumes a watch",
                    "core.watch.GroupWatchTest#anIdIsValidOnlyIfItHasTheWatchersPartitions",
                    in("WatchHub").remove("&& scope.isCompleteIn(cursor.positions())")),
            new TestedMutant(
                    "answer-from-fresh-read: an earlier read answers a request",
                    "http.SnapshotWaitTest#a304NeedsAReadAfterTheRequest",
                    in("QueryWatch").replace("startedReads > earlierReads", "true")),
            new TestedMutant(
                    "answer-from-fresh-read: a wait that times out takes an earlier read",
                    "http.SnapshotWaitTest#a304NeedsAReadAfterTheRequest",
                    in("QueryWatch").insertAfter("kept.filter(result ->", " isTimedOut ||")),
            new TestedMutant(
                    "pages-skip-no-key: a deletion that stops in its last page has no next",
                    "http.PrefixEndpointsTest#aDeletionThatIsSlowInItsLastPageHasNext",
                    in("PrefixEndpoints").replace("hasMore() ?", "hasMorePages ?")),
            new TestedMutant(
                    "catch-up-after-gap: a slow watcher skips the changes that it could not take",
                    "core.watch.WatchSessionTest#anUnwritableWatcherFallsBehindOnlyUntilItIsReady",
                    in("WatchSession").replace("markBehind(partition, known)", "markBehind(partition, changes.to())")),
            new TestedMutant(
                    "check-permission-around-wait: a revoked user gets its answer",
                    "http.SnapshotWaitTest#eachRequestNeedsThePermissionBeforeAndAfterItsWait",
                    in("HttpExchange").replace("isLongPoll ? unlessRevoked(response) : response", "response")),
            new TestedMutant(
                    "index-from-fencing-number: the index follows the version",
                    "http.ConsulKeyTest#anOldIndexDoesNotMatchANewKey",
                    in("ConsulEntry").replace("stored.metadata().fencingNumber()", "stored.version()")),
            new TestedMutant(
                    "fields-in-media-type: the first index of a key is not stored",
                    "http.ConsulIndexTest#aChangedKeyIsAboveTheLastIndexOfItsPrefix",
                    in("ConsulEntry").remove("+ parameter(\"create\", createIndex)")),
            new TestedMutant(
                    "commit-if-keys-unchanged: a write ignores a touch after its read",
                    "http.ConsulKeyTest#aTouchBetweenTheReadAndTheWriteFailsACas",
                    in("WriteDraft")
                            .replace(
                                    "new Precondition(new Tags(List.of(read.etag())), NEEDS_HOME, read.version() + 1)",
                                    "Precondition.ifMatch(read.etag())")),
            new TestedMutant(
                    "plain-write-keeps-holder: a plain write releases the key",
                    "http.ConsulKeyTest#aWriteThatLosesARaceKeepsTheNewHolder",
                    in("WriteDraft")
                            .replace("next.withHolder(next.session(), next.ephemeral(), 0)", "next.released()")),
            new TestedMutant(
                    "flags-are-unsigned: a response has signed flags",
                    "http.ConsulKeyTest#bothPortsServeTheSameKeys",
                    in("ConsulEntry").replace("new BigInteger(Long.toUnsignedString(flags))", "flags")),
            new TestedMutant(
                    "raise-indexes-of-keys: a response has the stored index",
                    "http.ConsulIndexTest#aChangedKeyIsAboveTheLastIndexOfItsPrefix",
                    in("ConsulEntry").replace("index + RAISE", "index")),
            new TestedMutant(
                    "session-lasts-twice-its-ttl: a session is due after one TTL",
                    "http.ConsulSessionTest#aSessionExcludesOthersForTwiceItsTtlAfterEachRenewal",
                    in("ConsulSession").replace("2 * millis", "millis")),
            new TestedMutant(
                    "end-session-by-writing: the end overwrites a renewal",
                    "http.ConsulSessionTest#aLateEndCannotUndoARenewal",
                    in("SessionLookup")
                            .replace("Precondition.ifNextVersion(stored.version() + 1)", "Precondition.NONE")),
            new TestedMutant(
                    "ended-session-frees-keys: an ended session holds its keys",
                    "http.ConsulSessionTest#allKeysOfAnEndedSessionAreFree",
                    in("SessionLookup").replace("live(entry.session()).isPresent()", "true")),
            new TestedMutant(
                    "lock-delay-outlives-key: a delete ends the lock delay",
                    "http.ConsulSessionTest#theLockDelayOutlivesTheKey",
                    in("WriteDraft").replace("delayMillis > 0", "false")),
            new TestedMutant(
                    "commit-needs-live-sessions: a commit ignores the end of a session",
                    "http.ConsulSessionTest#aGuardedWriteFailsIfTheSessionEndsBeforeTheCommit",
                    in("WriteDraft").replace("session.whileLive()", "Precondition.NONE")),
            new TestedMutant(
                    "read-again-after-holder-ends: keys are read only once",
                    "http.ConsulSessionTest#aSnapshotAndItsSessionsShowOneMoment",
                    in("SessionLookup").replace("maxReads > 1", "false")),
            new TestedMutant(
                    "end-by-agreed-time: a gateway uses its own clock",
                    "http.ConsulSessionTest#aFastGatewayEndsNoSession",
                    in("ClusterAccess").replace("keys.agreedTime()", "services.backend().clock().systemMillis()")),
            new TestedMutant(
                    "key-index-is-modify-index: the index of a key is the stored one",
                    "http.ConsulSessionTest#allKeysOfAnEndedSessionAreFree",
                    in("ConsulQuery").replace("entries.get(0).shown()", "entries.get(0)")),
            new TestedMutant(
                    "absent-key-has-odd-index: a delete lowers the index of a key",
                    "http.ConsulBlockingQueryTest#theIndexRisesWithEachChangeAndOnlyThen",
                    in("ConsulQuery").replace("Math.max(ABSENT, clientIndex | 1)", "ABSENT")),
            new TestedMutant(
                    "prefix-index-hashes-keys: the index of a prefix is only a time",
                    "http.ConsulBlockingQueryTest#theIndexRisesWithEachChangeAndOnlyThen",
                    in("ConsulQuery").remove("+ Math.floorMod(hash, HASHES)")),
            new TestedMutant(
                    "prefix-index-hashes-keys: the index of a prefix ignores an overwrite",
                    "http.ConsulBlockingQueryTest#theIndexRisesWithEachChangeAndOnlyThen",
                    in("ConsulQuery").replace("hash + entry.modifyIndex()", "hash + entry.createIndex()")),
            new TestedMutant(
                    "prefix-index-never-falls: a delete lowers the index of a prefix",
                    "http.ConsulBlockingQueryTest#theIndexRisesWithEachChangeAndOnlyThen",
                    in("ConsulQuery").replace("clientIndex + Math.floorMod(index - clientIndex, HASHES)", "0")));

    /** @param test the method that must fail, without the package {@code io.trivet} */
    record TestedMutant(String name, String test, SourcePatch patch) {
        @Override
        public String toString() {
            return name;
        }
    }

    @ParameterizedTest(name = "{0}")
    @FieldSource("MUTANTS")
    void isCaughtByItsTest(TestedMutant mutant) {
        assertEquals(1, run(mutant.test, Map.of()).getTestsSucceededCount(), "passed tests without the patch");

        List<TestExecutionSummary.Failure> failures =
                run(mutant.test, mutant.patch.compile()).getFailures();
        assertEquals(1, failures.size(), "failed tests with the patch");
        assertInstanceOf(AssertionError.class, failures.get(0).getException());
    }

    private static TestExecutionSummary run(String test, Map<String, byte[]> patched) {
        String[] classAndMethod = ("io.trivet." + test).split("#");
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectMethod(
                                        new PatchedClassLoader(patched), classAndMethod[0], classAndMethod[1]))
                                .enableImplicitConfigurationParameters(false)
                                .build(),
                        listener);
        return listener.getSummary();
    }
}
