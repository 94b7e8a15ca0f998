package io.trivet.core.listing;

import io.trivet.core.topology.ClusterMap;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;

/** The lanes that a list asks, each with the partitions that it leads, and with those that it witnesses. */
record ListRoutes(
        ClusterMap map,
        List<Integer> partitions,
        Map<Lane, List<Integer>> leaders,
        Map<Lane, List<Integer>> witnesses) {

    record Lane(int worker, String name) {}

    static ListRoutes to(List<Integer> partitions, ClusterMap map, IntUnaryOperator leaderOf, WitnessChoice choice) {
        Map<Lane, List<Integer>> leaders = new LinkedHashMap<>();
        for (int partition : partitions) {
            Lane lane = choice.laneOf(leaderOf.applyAsInt(partition), partition);
            leaders.computeIfAbsent(lane, first -> new ArrayList<>()).add(partition);
        }
        return new ListRoutes(map, partitions, leaders, choice.choose(leaders, map::config, leaders.keySet()));
    }
}
