package io.trivet.benchmark.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import org.junit.jupiter.api.Test;

class DataSetTest {
    @Test
    void keysAreWholeGroupsOfThreeBytes() {
        assertEquals(18, DataSet.DEFAULT.key(0).length());
        assertEquals(18, DataSet.DEFAULT.key(DataSet.MAX_KEYS - 1).length());
        assertEquals(
                9,
                new DataSet(DataSet.MAX_KEYS, DataSet.MAX_VALUE_BYTES).prefix().length());
    }

    @Test
    void dataSetsHaveDistinctPrefixes() {
        assertNotEquals(DataSet.DEFAULT.prefix(), DataSet.BULK.prefix());
        assertNotEquals(DataSet.FEW_ACCOUNTS.prefix(), DataSet.MANY_ACCOUNTS.prefix());
    }

    @Test
    void foldersHaveTenKeys() {
        assertEquals("app/1999/9", DataSet.FOLDERS.key(19_999));
        assertEquals("app/@0042/0", DataSet.GROUPS.key(420));
    }

    @Test
    void aLargerDataSetContainsTheSmallerOne() {
        assertEquals(DataSet.DEFAULT.key(7), new DataSet(1_000_000, 200).key(7));
    }
}
