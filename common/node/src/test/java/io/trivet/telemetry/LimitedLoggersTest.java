package io.trivet.telemetry;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import org.junit.jupiter.api.Test;

/** {@link LogRateLimit} names classes of higher modules in strings. This module can see them all. */
class LimitedLoggersTest {
    @Test
    void nameExistingClassesOrPackages() {
        for (String name : LogRateLimit.LIMITED_LOGGERS) {
            String path = "/" + name.replace('.', '/') + (name.endsWith(".") ? "" : ".class");
            assertNotNull(getClass().getResource(path), name);
        }
    }
}
