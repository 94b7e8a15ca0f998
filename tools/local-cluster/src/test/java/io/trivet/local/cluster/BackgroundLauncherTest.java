package io.trivet.local.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class BackgroundLauncherTest {
    private static Optional<String> warning(Map<String, String> environment) {
        return BackgroundLauncher.ignoredSettingsWarning(environment, Path.of("settings.json"));
    }

    @Test
    void namesIgnoredSettingsWithoutTheirValues() {
        assertEquals(
                Optional.of("Warning: a local cluster ignores TRIVET_OPERATOR_TOKEN, TRIVET_USERS_FILE."
                        + " Put settings into settings.json instead."),
                warning(Map.of("TRIVET_USERS_FILE", "users.json", "TRIVET_OPERATOR_TOKEN", "secret")));
    }

    @Test
    void doesNotWarnOfOtherVariables() {
        assertEquals(Optional.empty(), warning(Map.of("TRIVET_URL", "http://a", "TRIVET_ZONE", "", "HOME", "/")));
    }
}
