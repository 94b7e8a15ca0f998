package io.trivet.core.data;

import static io.trivet.core.data.Precondition.ANY_VERSION;
import static io.trivet.core.data.Precondition.Match.ANY;
import static io.trivet.core.data.Precondition.Match.NOT_GIVEN;
import static io.trivet.core.data.WriteReply.Kind.PRECONDITION_FAILED;
import static io.trivet.core.data.WriteReply.Kind.VERSION_CONFLICT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.data.Precondition.Match;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PreconditionTest {
    private static final RowStamp ETAG = new RowStamp(Ballot.of(1, 2, 3), 7);
    private static final RowStamp OTHER = new RowStamp(Ballot.of(1, 2, 3), 6);
    private static final KeyState NEVER_THERE = KeyState.absent(0, OperationId.NONE);
    private static final KeyState DELETED = state(KeyState.Content.TOMBSTONE, 0);
    private static final KeyState PRESENT = state(new KeyState.Content.Value(Bytes.utf8("v"), "text/plain"), 4);

    private static KeyState state(KeyState.Content content, long version) {
        return new KeyState(content, ETAG, version, KeyState.NEVER, 0, KeyClock.NONE, RecentOperations.NONE);
    }

    private static Match tags(RowStamp... etags) {
        return new Match.Tags(List.of(etags));
    }

    private static void passes(Precondition condition, KeyState state) {
        assertEquals(Optional.empty(), condition.check(state));
    }

    private static void refused(WriteReply.Kind reason, Precondition condition, KeyState state) {
        assertEquals(Optional.of(reason), condition.check(state));
    }

    @Test
    void withoutAConditionEverythingPasses() {
        passes(Precondition.NONE, PRESENT);
        passes(Precondition.NONE, DELETED);
        passes(Precondition.NONE, NEVER_THERE);
    }

    @Test
    void ifMatchAnyRequiresAPresentKey() {
        passes(Precondition.ifPresent(), PRESENT);
        refused(PRECONDITION_FAILED, Precondition.ifPresent(), DELETED);
        refused(PRECONDITION_FAILED, Precondition.ifPresent(), NEVER_THERE);
    }

    @Test
    void ifMatchRequiresAListedEtag() {
        passes(Precondition.ifMatch(ETAG), PRESENT);
        passes(new Precondition(tags(OTHER, ETAG), NOT_GIVEN, ANY_VERSION), PRESENT);
        refused(PRECONDITION_FAILED, Precondition.ifMatch(OTHER), PRESENT);
        refused(PRECONDITION_FAILED, new Precondition(tags(), NOT_GIVEN, ANY_VERSION), PRESENT);
    }

    @Test
    void theEtagOfADeletedKeyMatchesNothing() {
        refused(PRECONDITION_FAILED, Precondition.ifMatch(ETAG), DELETED);
        passes(new Precondition(NOT_GIVEN, tags(ETAG), ANY_VERSION), DELETED);
    }

    @Test
    void ifNoneMatchAnyRequiresAnAbsentKey() {
        refused(PRECONDITION_FAILED, Precondition.ifAbsent(), PRESENT);
        passes(Precondition.ifAbsent(), DELETED);
        passes(Precondition.ifAbsent(), NEVER_THERE);
    }

    @Test
    void ifNoneMatchRejectsListedEtags() {
        refused(PRECONDITION_FAILED, new Precondition(NOT_GIVEN, tags(OTHER, ETAG), ANY_VERSION), PRESENT);
        passes(new Precondition(NOT_GIVEN, tags(OTHER), ANY_VERSION), PRESENT);
        passes(new Precondition(NOT_GIVEN, tags(), ANY_VERSION), PRESENT);
    }

    @Test
    void bothHeadersMustHold() {
        passes(new Precondition(tags(ETAG), tags(OTHER), ANY_VERSION), PRESENT);
        refused(PRECONDITION_FAILED, new Precondition(tags(ETAG), tags(ETAG), ANY_VERSION), PRESENT);
        refused(PRECONDITION_FAILED, new Precondition(tags(OTHER), tags(OTHER), ANY_VERSION), PRESENT);
        refused(PRECONDITION_FAILED, new Precondition(ANY, ANY, ANY_VERSION), PRESENT);
        refused(PRECONDITION_FAILED, new Precondition(ANY, ANY, ANY_VERSION), DELETED);
    }

    @Test
    void aVersionMustBeTheNext() {
        passes(Precondition.ifNextVersion(5), PRESENT);
        refused(VERSION_CONFLICT, Precondition.ifNextVersion(4), PRESENT);
        refused(VERSION_CONFLICT, Precondition.ifNextVersion(6), PRESENT);
        passes(Precondition.ifNextVersion(1), NEVER_THERE);
        passes(Precondition.ifNextVersion(1), DELETED);
        refused(VERSION_CONFLICT, Precondition.ifNextVersion(2), DELETED);
    }

    @Test
    void checksEtagsBeforeTheVersion() {
        refused(PRECONDITION_FAILED, new Precondition(tags(OTHER), NOT_GIVEN, 9), PRESENT);
        refused(VERSION_CONFLICT, new Precondition(tags(ETAG), NOT_GIVEN, 9), PRESENT);
    }
}
