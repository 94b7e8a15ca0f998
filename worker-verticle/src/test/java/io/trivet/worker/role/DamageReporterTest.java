package io.trivet.worker.role;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.RowDamage;
import io.trivet.core.data.Bytes;
import org.junit.jupiter.api.Test;

final class DamageReporterTest {
    private static void assertStartsWith(String expected, String key, RowDamage.Kind kind) {
        String text = DamageReporter.describe(new RowDamage(7, Bytes.utf8(key), 1, kind));
        assertTrue(text.startsWith(expected), text);
    }

    @Test
    void aKeyCannotForgeALine() {
        assertStartsWith("the row of the key \"a\\nb\" is missing", "a\nb", RowDamage.Kind.WRONG);
    }

    @Test
    void tellsTheMetadataFromAnUnknownKey() {
        assertStartsWith("the row of the metadata of partition 7", "", RowDamage.Kind.UNREADABLE);
        assertStartsWith("a page of partition 7", "", RowDamage.Kind.BAD_PAGE);
    }
}
