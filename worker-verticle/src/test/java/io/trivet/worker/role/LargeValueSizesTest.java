package io.trivet.worker.role;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.data.Bytes;
import org.junit.jupiter.api.Test;

class LargeValueSizesTest {
    @Test
    void remembersASizeUntilTheValueIsSmallAgain() {
        LaneRpcHandler.LargeValueSizes sizes = new LaneRpcHandler.LargeValueSizes();
        Bytes key = Bytes.utf8("a key with a long name");
        assertEquals(0, sizes.size(key));
        sizes.record(key, 1 << 20);
        assertEquals(1 << 20, sizes.size(key));
        assertEquals(0, sizes.size(Bytes.utf8("other")));
        sizes.record(key, 10);
        assertEquals(0, sizes.size(key));
    }
}
