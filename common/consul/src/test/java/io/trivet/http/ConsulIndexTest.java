package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyClock;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.RecentOperations;
import io.trivet.core.data.RowStamp;
import io.trivet.core.sharing.SharedKeyRules;
import io.trivet.core.topology.ClusterMap;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests K7 and K8. A return to cluster version 2 stands for a gateway that has not seen the finalization yet. */
final class ConsulIndexTest extends ConsulFixture {
    @Test
    void aChangedKeyIsAboveTheLastIndexOfItsPrefix() {
        put("kv/p/a", "v");
        long last = index(get("kv/p/?recurse"));
        JsonObject written = put("txn", transaction(operation("set", "p/b")))
                .json()
                .getJsonArray("Results")
                .getJsonObject(0);
        long index = entry("p/b").getLong("ModifyIndex");
        assertTrue(index > last);
        assertEquals(index, written.getJsonObject("KV").getLong("ModifyIndex"));
        put("kv/p/b", "w");
        assertEquals(index, entry("p/b").getLong("CreateIndex"));
    }

    @ParameterizedTest
    @CsvSource({"2, 3", "3, 2"})
    void anIndexWorksInTheOtherClusterVersion(int first, int second) {
        useClusterVersion(first);
        put("kv/k", "v");
        long ofKey = index(get("kv/k"));
        long ofPrefix = index(get("kv/?recurse"));
        assertEquals(first == 2, ofKey == 4);

        useClusterVersion(second);
        assertEquals(ofPrefix, index(get("kv/?recurse&wait=1ms&index=" + ofPrefix)));
        put("kv/k?cas=" + ofKey, "w").hasBody("true");
        put("kv/k?cas=" + ofKey, "x").hasBody("false");
        assertTrue(index(get("kv/k?raw&index=" + ofKey).hasBody("w")) > ofKey);
    }

    @Test
    void theIndexesOfLinkedSitesAreDistinctAndFitIntoJavaScript() {
        long local = indexWithFencingNumber(1);
        for (int plan : List.of(1, 511, 512, 1_535)) {
            long index = indexWithFencingNumber(SharedKeyRules.FIRST_HOME_NUMBER + plan * (1L << 40) + 1);
            assertTrue(index > index(get("kv/?recurse")) && index < 1L << 53, "plan " + plan);
            assertNotEquals(local, index);
        }
    }

    private long indexWithFencingNumber(long number) {
        KeyState.Content value = new KeyState.Content.Value(Bytes.EMPTY, "");
        server.workers.states.put(
                Bytes.utf8("k"),
                new KeyState(
                        value,
                        RowStamp.NONE,
                        1,
                        KeyState.NEVER,
                        server.workers.wallClock(),
                        KeyClock.of(number),
                        RecentOperations.NONE));
        return index(get("kv/k"));
    }

    private void useClusterVersion(int version) {
        ClusterMap map = FakeAdminCluster.MAP;
        ClusterMap.Header old = map.header();
        ClusterMap.Header header = new ClusterMap.Header(
                version,
                old.clusterId(),
                old.version(),
                old.policy(),
                old.nextWorkerNumber(),
                old.recoveredInVersion());
        server.cluster.map =
                Optional.of(new ClusterMap(header, map.workers(), map.partitions(), map.mapVoters(), map.users()));
    }
}
