package io.trivet.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPMDCAdapter;

final class LoggingTest {
    private final LoggerContext logging = new LoggerContext();
    private final Logger log = logging.getLogger("io.trivet.Somewhere");
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    @BeforeEach
    void writeToMemory() {
        OutputStreamAppender<ILoggingEvent> appender = new OutputStreamAppender<>();
        logging.setMDCAdapter(new NOPMDCAdapter());
        appender.setContext(logging);
        appender.setOutputStream(output);
        logging.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME).addAppender(appender);
        Logging.setFormat(Logging.Format.JSON, logging);
        appender.start();
    }

    private JsonObject line() {
        String text = output.toString(StandardCharsets.UTF_8);
        assertTrue(text.endsWith("\n"), text);
        assertEquals(1, text.lines().count(), text);
        return new JsonObject(text);
    }

    @Test
    void keyValuePairsBecomeFields() {
        log.atInfo()
                .addKeyValue("operation", "17-4")
                .addKeyValue("partition", 12)
                .log("Took \"{}\"\nover", "it");
        JsonObject line = line();
        assertEquals("INFO", line.getString("level"));
        assertEquals("io.trivet.Somewhere", line.getString("logger"));
        assertEquals("Took \"it\"\nover", line.getString("message"));
        assertEquals("17-4", line.getString("operation"));
        assertEquals("12", line.getString("partition"));
    }

    @Test
    void bothFormatsQuoteAndEscapeTheTextOfAClientOnce() {
        Logging.Quoted key = new Logging.Quoted("ä\"\n" + (char) 0x9b + (char) 0x202e);
        log.atInfo().addKeyValue("key", key).log("Slow");
        assertEquals("\"ä\\\"\\n\\u009b\\u202e\"", key.toString());
        assertEquals(key.text(), line().getString("key"));
        assertTrue(output.toString(StandardCharsets.UTF_8).contains(key.toString()));
    }

    @Test
    void debugAppliesOnlyToTrivet() {
        logging.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME).setLevel(Level.INFO);
        Logging.setThreshold(Logging.Threshold.DEBUG, logging);
        logging.getLogger("io.vertx.Http").debug("A token");
        log.debug("A detail");
        assertEquals("A detail", line().getString("message"));
    }

    @Test
    void aHigherLevelSilencesLibrariesToo() {
        logging.getLogger("io.netty").setLevel(Level.WARN);
        logging.getLogger("com.hazelcast").setLevel(Level.OFF);
        Logging.setThreshold(Logging.Threshold.ERROR, logging);
        logging.getLogger("io.netty.Channel").warn("A warning");
        logging.getLogger("com.hazelcast.Node").error("An error");
        log.warn("A warning");
        log.error("It failed");
        assertEquals("It failed", line().getString("message"));
    }

    @Test
    void includesTheStackTrace() {
        log.atError().setCause(new IllegalStateException("broken")).log("It failed");
        assertTrue(line().getString("failure").contains("IllegalStateException: broken"));
    }
}
