package io.trivet.benchmark.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import org.junit.jupiter.api.Test;

class DataSetTest {
    @Test
    void keysAreWholeGroupsOfThreeBytes() {
        assertEquals(18, DataSet.DEFAULT.key(0).length());
        assertEquals(18, DataSet.MANY_KEYS.key(DataSet.MAX_KEYS - 1).length());
        assertEquals(
                9,
                new DataSet(DataSet.MAX_KEYS, DataSet.MAX_VALUE_BYTES).prefix().length());
    }

    @Test
    void dataSetsHaveDistinctPrefixes() {
        assertNotEquals(DataSet.DEFAULT.prefix(), DataSet.LARGE_VALUES.prefix());
        assertNotEquals(DataSet.DEFAULT.prefix(), DataSet.MANY_KEYS.prefix());
    }
}
