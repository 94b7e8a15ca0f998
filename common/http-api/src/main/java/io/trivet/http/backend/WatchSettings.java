package io.trivet.http.backend;

import io.trivet.settings.Configuration;
import io.trivet.settings.Setting;
import io.trivet.settings.SettingGroup;
import io.trivet.settings.SettingType;
import java.time.Duration;
import java.util.List;

/** The limits for watch streams and long polls. */
public record WatchSettings(int maxWatchers, int backlogBytes, long heartbeatMillis) {
    private static final Setting<Integer> MAX_WATCHERS = Setting.of(
            "MAX_WATCHERS",
            SettingType.integer(1, 1_000_000),
            "2000",
            "The maximum number of watch streams and long polls on this node; further ones get 503.");
    private static final Setting<Long> WATCH_BACKLOG = Setting.of(
            "WATCH_BACKLOG",
            SettingType.SIZE.where(size -> size >= 1 << 10 && size <= 1 << 30, "a size from 1KiB to 1GiB"),
            "1MiB",
            "A watch stream is ended when its unread events exceed this size.");
    private static final Setting<Duration> WATCH_HEARTBEAT = Setting.of(
            "WATCH_HEARTBEAT",
            SettingType.DURATION.where(
                    time -> time.toMillis() >= 1_000 && time.toMillis() <= 25_000, "a duration from 1s to 25s"),
            "10s",
            "The time between two keep-alive comments in a watch stream.");

    public static final SettingGroup GROUP =
            new SettingGroup("Watching", List.of(MAX_WATCHERS, WATCH_BACKLOG, WATCH_HEARTBEAT), List.of());

    public static WatchSettings read(Configuration configuration) {
        return new WatchSettings(
                configuration.get(MAX_WATCHERS),
                Math.toIntExact(configuration.get(WATCH_BACKLOG)),
                configuration.get(WATCH_HEARTBEAT).toMillis());
    }
}
