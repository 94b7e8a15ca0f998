package io.trivet.membership;

import io.trivet.settings.Configuration;
import io.trivet.settings.Setting;
import io.trivet.settings.SettingGroup;
import io.trivet.settings.SettingType;
import java.time.Duration;
import java.util.List;

/**
 * The timeouts after which a silent node counts as suspect, down and lost. Leader failover does not wait for any of
 * them.
 *
 * @param replaceAfterMillis how long a worker may be down before its replicas are rebuilt on other workers
 */
public record FailureDetectionSettings(long suspectAfterMillis, long downAfterMillis, long replaceAfterMillis) {
    private static final Setting<Duration> SUSPECT_AFTER = Setting.of(
            "SUSPECT_AFTER", SettingType.DURATION, "2s", "A node that is silent for this long is shown as `SUSPECT`.");
    private static final Setting<Duration> DOWN_AFTER = Setting.of(
            "DOWN_AFTER", SettingType.DURATION, "6s", "A node that is silent for this long counts as `DOWN`.");
    private static final Setting<Duration> REPLACE_AFTER = Setting.of(
            "REPLACE_AFTER",
            SettingType.DURATION,
            "5m",
            "When a worker is `DOWN` for this long, its replicas are rebuilt on other workers."
                    + " Use the same value on all nodes.");
    private static final SettingGroup.Rule SUSPECT_BEFORE_DOWN = new SettingGroup.Rule(
            List.of(SUSPECT_AFTER, DOWN_AFTER),
            settings -> settings.get(SUSPECT_AFTER).toMillis() >= 1_000
                    && settings.get(SUSPECT_AFTER).compareTo(settings.get(DOWN_AFTER)) < 0,
            "SUSPECT_AFTER must be at least 1s (two heartbeats) and shorter than DOWN_AFTER.");

    public static final SettingGroup GROUP = new SettingGroup(
            "Failure detection", List.of(SUSPECT_AFTER, DOWN_AFTER, REPLACE_AFTER), List.of(SUSPECT_BEFORE_DOWN));

    public static FailureDetectionSettings read(Configuration configuration) {
        return new FailureDetectionSettings(
                configuration.get(SUSPECT_AFTER).toMillis(),
                configuration.get(DOWN_AFTER).toMillis(),
                configuration.get(REPLACE_AFTER).toMillis());
    }
}
