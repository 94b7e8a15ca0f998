package io.trivet.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.topology.ClusterMap;
import io.trivet.membership.MembershipSamples;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ProbeClientManagerTest {
    @Test
    void choosesOneKeyPerPreferredLeader() {
        ClusterMap map = MembershipSamples.map(128);
        List<Integer> leaders = ProbeClientManager.chooseKeys("c1", "w1", map).stream()
                .map(key ->
                        map.assignment(ProbeClientManager.partitionOf(key, map)).preferredLeader())
                .sorted()
                .toList();
        assertEquals(List.of(0, 1, 2), leaders);
    }
}
