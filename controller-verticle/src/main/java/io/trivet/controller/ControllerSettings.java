package io.trivet.controller;

import io.trivet.console.ConsoleSettings;
import io.trivet.controller.role.ClusterBootstrap;
import io.trivet.controller.sites.SiteSettings;
import io.trivet.core.planning.Planner;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.ClusterPolicy;
import io.trivet.server.ServerSettings;
import io.trivet.settings.Configuration;
import io.trivet.settings.Setting;
import io.trivet.settings.SettingGroup;
import io.trivet.settings.SettingType;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The settings of a controller. Most of its own settings matter only when the cluster is bootstrapped. */
public record ControllerSettings(
        ServerSettings server,
        ClusterBootstrap.Settings bootstrap,
        Planner.Settings plan,
        ConsoleSettings console,
        SiteSettings sites) {
    private static final int PARTITIONS_PER_WORKER = 5;
    private static final int MIN_DEFAULT_PARTITIONS = 128;

    /** With twice as many, the event ids of a watch can get too long to be sent. */
    private static final int MAX_DEFAULT_PARTITIONS = 512;

    private static final Setting<List<String>> MAP_VOTERS = Setting.required(
            "MAP_VOTERS",
            SettingType.listOf(SettingType.NAME),
            "The names of the workers that store the cluster map: three or five, or one for"
                    + " development. The cluster is bootstrapped only when all of them are up.");
    private static final Setting<Integer> BOOTSTRAP_WORKERS = Setting.of(
            "BOOTSTRAP_WORKERS",
            SettingType.integer(0, 10_000),
            "0",
            "The number of workers to wait for at the first start, so that partitions are spread"
                    + " over all of them.");
    private static final Setting<Duration> BOOTSTRAP_TIMEOUT = Setting.of(
            "BOOTSTRAP_TIMEOUT",
            SettingType.DURATION,
            "30s",
            "The longest wait for `BOOTSTRAP_WORKERS` once all map voters are up.");
    private static final Setting<Optional<Integer>> PARTITIONS = Setting.optional(
            "PARTITIONS",
            SettingType.integer(1, ClusterMap.MAX_PARTITIONS),
            "The number of partitions. It cannot be changed after the first start. If unset, it is 128, or 256 if"
                    + " `BOOTSTRAP_WORKERS` is above 25, or 512 above 51. With more than 512, watches may be unable"
                    + " to resume.");
    private static final Setting<Integer> REPLICAS = Setting.of(
            "REPLICAS",
            SettingType.integer(1, 7),
            "3",
            "The number of workers that store each key: 1, 3, 5 or 7. You can change it in a"
                    + " running cluster. Use the same value on all controllers.");
    private static final Setting<Optional<List<String>>> LEADER_ZONES = Setting.optional(
            "LEADER_ZONES",
            SettingType.listOf(SettingType.NAME),
            "The zones whose workers should lead the partitions, best first. If unset, all workers lead equally many."
                    + " You can change it in a running cluster. Use the same value on all controllers.");
    private static final Setting<Integer> MAX_PARTITION_MOVES = Setting.of(
            "MAX_PARTITION_MOVES",
            SettingType.integer(1, 10_000),
            "32",
            "The maximum number of partitions that move between workers at the same time.");
    private static final Setting<Optional<Integer>> WRITE_QUORUM = Setting.optional(
            "WRITE_QUORUM",
            SettingType.integer(1, 7),
            "Only a check: the controller does not start unless this is the majority of"
                    + " `REPLICAS`. Writes always need that majority.");

    private static final SettingGroup.Rule QUORUM_IS_MAJORITY = new SettingGroup.Rule(
            List.of(REPLICAS, WRITE_QUORUM),
            settings -> settings.get(WRITE_QUORUM)
                    .filter(quorum -> quorum != settings.get(REPLICAS) / 2 + 1)
                    .isEmpty(),
            "WRITE_QUORUM must be the smallest majority of REPLICAS. A smaller quorum can lose writes, and "
                    + "a larger quorum tolerates fewer failures. Remove WRITE_QUORUM from the settings.");
    private static final SettingGroup.Rule REPLICAS_ARE_ODD = new SettingGroup.Rule(
            List.of(REPLICAS),
            settings -> settings.get(REPLICAS) % 2 == 1,
            "REPLICAS is even. The extra replica would slow down writes without tolerating more "
                    + "failures. Use an odd number.");
    private static final SettingGroup.Rule MAP_VOTERS_ARE_ODD = new SettingGroup.Rule(
            List.of(MAP_VOTERS),
            settings -> List.of(1, 3, 5).contains(settings.get(MAP_VOTERS).size())
                    && settings.get(MAP_VOTERS).stream().distinct().count()
                            == settings.get(MAP_VOTERS).size(),
            "MAP_VOTERS must name one, three or five different workers.");

    static final SettingGroup GROUP = new SettingGroup(
            "Controller",
            List.of(
                    MAP_VOTERS,
                    BOOTSTRAP_WORKERS,
                    BOOTSTRAP_TIMEOUT,
                    PARTITIONS,
                    REPLICAS,
                    LEADER_ZONES,
                    MAX_PARTITION_MOVES,
                    WRITE_QUORUM),
            List.of(QUORUM_IS_MAJORITY, REPLICAS_ARE_ODD, MAP_VOTERS_ARE_ODD));

    static final List<SettingGroup> GROUPS =
            ServerSettings.groupsWith(GROUP, SiteSettings.GROUP, ConsoleSettings.GROUP);

    /** With fewer than five partitions for each worker, one more partition is a noticeably higher load. */
    private static int defaultPartitions(int workers) {
        int partitions = MIN_DEFAULT_PARTITIONS;
        while (partitions < PARTITIONS_PER_WORKER * workers && partitions < MAX_DEFAULT_PARTITIONS) {
            partitions *= 2;
        }
        return partitions;
    }

    public static ControllerSettings read(Configuration configuration) {
        return new ControllerSettings(
                ServerSettings.read(configuration),
                new ClusterBootstrap.Settings(
                        configuration.get(PARTITIONS).orElse(defaultPartitions(configuration.get(BOOTSTRAP_WORKERS))),
                        configuration.get(REPLICAS),
                        configuration.get(MAP_VOTERS),
                        configuration.get(BOOTSTRAP_WORKERS),
                        configuration.get(BOOTSTRAP_TIMEOUT).toMillis()),
                new Planner.Settings(
                        new ClusterPolicy(
                                configuration.get(REPLICAS),
                                configuration.get(LEADER_ZONES).orElse(List.of())),
                        configuration.get(MAX_PARTITION_MOVES)),
                ConsoleSettings.read(configuration),
                SiteSettings.read(configuration));
    }
}
