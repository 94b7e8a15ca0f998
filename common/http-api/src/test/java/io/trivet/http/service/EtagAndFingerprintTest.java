package io.trivet.http.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.RowStamp;
import io.trivet.core.transaction.TransactionRequest;
import io.trivet.http.server.EntityTags;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests ETags and request fingerprints. */
class EtagAndFingerprintTest {
    private static final RowStamp STAMP = new RowStamp(Ballot.of(3, 7, 2), 41);

    private static String opaque(RowStamp stamp) {
        String text = EntityTags.format(stamp);
        return text.substring(1, text.length() - 1);
    }

    @Test
    void stampsSurviveARoundTrip() {
        Random random = new Random(1);
        for (int i = 0; i < 1_000; i++) {
            RowStamp stamp = new RowStamp(new Ballot(random.nextLong()), random.nextLong());
            assertEquals(Optional.of(stamp), EntityTags.toStamp(opaque(stamp)));
            assertTrue(EntityTags.format(stamp).matches("\"[A-Za-z0-9_-]{22}\""));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "a", "AAAAAAAAAAAAAAAAAAAAAA", "AAAAAAAAAAAAAAAAAAAAAB", "AAAAAAAAAAAAAAAAAAAAAA==", "*"})
    void foreignTagsHaveNoStamp(String opaque) {
        assertEquals(Optional.empty(), EntityTags.toStamp(opaque));
    }

    @Test
    void acceptsOnlyTheCanonicalEncoding() {
        String opaque = opaque(STAMP);
        // The last character holds four bits that decoding ignores.
        for (char last : "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_".toCharArray()) {
            String other = opaque.substring(0, 21) + last;
            assertEquals(
                    other.equals(opaque),
                    EntityTags.toStamp(other).filter(STAMP::equals).isPresent(),
                    other);
        }
    }

    @Test
    void differentRequestsHaveDifferentFingerprints() {
        List<Integer> prints = new ArrayList<>();
        for (String key : new String[] {"a", "b"}) {
            for (Action action : new Action[] {
                put("x", "t", 0),
                put("y", "t", 0),
                put("x", "u", 0),
                put("x", "t", 1),
                put("", "xt", 0),
                new Action.Delete(),
                new Action.Increment(1),
                new Action.Increment(-1),
                new Action.Touch(1),
                new Action.Touch(2)
            }) {
                for (Precondition condition : new Precondition[] {
                    Precondition.NONE,
                    Precondition.ifAbsent(),
                    Precondition.ifPresent(),
                    Precondition.ifMatch(STAMP),
                    Precondition.ifMatch(new RowStamp(STAMP.ballot(), 1)),
                    new Precondition(
                            Precondition.Match.NOT_GIVEN,
                            Precondition.ifMatch(STAMP).ifMatch(),
                            0),
                    new Precondition(new Precondition.Match.Tags(List.of()), Precondition.Match.NOT_GIVEN, 0),
                    Precondition.ifNextVersion(1)
                }) {
                    prints.add(RequestFingerprint.of(Bytes.utf8(key), action, condition));
                }
            }
        }
        assertEquals(prints.size(), new HashSet<>(prints).size());
    }

    @Test
    void noSingleWriteCanHaveTheFingerprintOfATransaction() {
        for (int i = 0; i < 20; i++) {
            Bytes key = Bytes.utf8("k" + i);
            assertEquals(0, RequestFingerprint.of(key, put("x", "t", 0), Precondition.NONE) & 1);
            assertEquals(
                    1,
                    RequestFingerprint.of(List.of(), List.of(new TransactionRequest.Item(key, put("x", "t", 0)))) & 1);
        }
    }

    @Test
    void theSameRequestHasTheSameFingerprint() {
        int first = RequestFingerprint.of(Bytes.utf8("a"), put("x", "t", 5), Precondition.ifMatch(STAMP));
        assertEquals(first, RequestFingerprint.of(Bytes.utf8("a"), put("x", "t", 5), Precondition.ifMatch(STAMP)));
        assertNotEquals(0, first);
    }

    private static Action put(String value, String type, long ttl) {
        return new Action.Put(Bytes.utf8(value), type, ttl);
    }
}
