package io.trivet.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.joran.spi.JoranException;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPMDCAdapter;

/** Uses the logback.xml that nodes run with. */
class LogRateLimitTest {
    private static final String RESETS = "io.vertx.core.net.impl.ConnectionBase";

    private final LoggerContext logging = new LoggerContext();
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    @BeforeEach
    void configure() throws JoranException {
        logging.setMDCAdapter(new NOPMDCAdapter());
        JoranConfigurator configurator = new JoranConfigurator();
        configurator.setContext(logging);
        configurator.doConfigure(getClass().getResource("/logback.xml"));
        ((OutputStreamAppender<?>) logging.getLogger("ROOT").getAppender("console")).setOutputStream(output);
    }

    private List<String> logHundredErrors(String name, long millis, String message) {
        output.reset();
        Logger logger = logging.getLogger(name);
        for (int i = 0; i < 100; i++) {
            LoggingEvent event = new LoggingEvent(name, logger, Level.ERROR, message, null, null);
            event.setTimeStamp(millis);
            logger.callAppenders(event);
        }
        return output.toString(StandardCharsets.UTF_8).lines().toList();
    }

    @Test
    void eachNetworkLoggerWritesTenEntriesAMinute() {
        for (String name :
                List.of(RESETS, "com.hazelcast.spi.impl.PacketDispatcher", "io.trivet.transport.port.PortLimits")) {
            assertEquals(10, logHundredErrors(name, 0, "bad").size());
            assertEquals(0, logHundredErrors(name, 59_999, "bad").size());
            assertTrue(logHundredErrors(name, 60_000, "bad").get(0).endsWith("bad suppressed=190"));
        }
    }

    @Test
    void hugeEntriesAreDropped() {
        assertEquals(0, logHundredErrors(RESETS, 0, "x".repeat(200_000)).size());
    }

    @Test
    void otherLoggersAreNotLimited() {
        assertEquals(
                100,
                logHundredErrors("io.trivet.server.ServerStartup", 0, "bad").size());
    }
}
