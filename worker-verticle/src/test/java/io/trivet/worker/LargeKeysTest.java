package io.trivet.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.data.Bytes;
import org.junit.jupiter.api.Test;

class LargeKeysTest {
    @Test
    void remembersASizeUntilTheValueIsSmallAgain() {
        LargeKeys keys = new LargeKeys();
        Bytes key = Bytes.utf8("a key with a long name");
        assertEquals(0, keys.size(key));
        keys.note(key, 1 << 20);
        assertEquals(1 << 20, keys.size(key));
        assertEquals(0, keys.size(Bytes.utf8("other")));
        keys.note(key, 10);
        assertEquals(0, keys.size(key));
    }
}
