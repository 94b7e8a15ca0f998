package io.trivet.telemetry;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.pattern.ThrowableProxyConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.EncoderBase;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/** Sets the log's format and level. Until the settings are read, {@code logback.xml} applies. */
public final class Logging {
    /** JSON allows these characters, but they could control a terminal, or break or reorder a line. */
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\x7f-\\x9f\\x{2028}-\\x{202e}\\x{2066}-\\x{2069}]");

    private Logging() {}

    /** A client's text as the value of a field. Both formats quote it once, so that it cannot forge other fields. */
    public record Quoted(String text) {
        @Override
        public String toString() {
            return printable(Json.encode(text));
        }
    }

    private static String printable(String json) {
        return UNPRINTABLE.matcher(json).replaceAll(found -> "\\\\u%04x".formatted(json.codePointAt(found.start())));
    }

    public static void configure(Format format, Threshold threshold) {
        // Logging backends other than Logback keep their own configuration.
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            setFormat(format, context);
            setThreshold(threshold, context);
        }
    }

    /** Libraries never get more verbose, because their debug lines can contain tokens and values. */
    static void setThreshold(Threshold threshold, LoggerContext context) {
        Level level = Level.toLevel(threshold.name());
        if (threshold == Threshold.DEBUG) {
            context.getLogger("io.trivet").setLevel(level);
        } else if (threshold != Threshold.INFO) {
            context.getLoggerList().stream()
                    .filter(logger -> logger.getLevel() != null && level.isGreaterOrEqual(logger.getLevel()))
                    .forEach(logger -> logger.setLevel(level));
        }
    }

    static void setFormat(Format format, LoggerContext context) {
        if (format == Format.JSON) {
            Logger root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
            root.iteratorForAppenders().forEachRemaining(appender -> {
                if (appender instanceof OutputStreamAppender<ILoggingEvent> stream) {
                    stream.setEncoder(encoder(context));
                }
            });
        }
    }

    private static JsonLineEncoder encoder(LoggerContext context) {
        JsonLineEncoder encoder = new JsonLineEncoder();
        encoder.setContext(context);
        encoder.start();
        return encoder;
    }

    /** Writes each event as one line of JSON. Key-value pairs become top-level fields. */
    private static final class JsonLineEncoder extends EncoderBase<ILoggingEvent> {
        private static final byte[] NOTHING = new byte[0];

        private final ThrowableProxyConverter stackTrace = new ThrowableProxyConverter();

        @Override
        public void start() {
            stackTrace.start();
            super.start();
        }

        @Override
        public byte[] headerBytes() {
            return NOTHING;
        }

        @Override
        public byte[] footerBytes() {
            return NOTHING;
        }

        @Override
        public byte[] encode(ILoggingEvent event) {
            JsonObject line = new JsonObject()
                    .put("time", event.getInstant().toString())
                    .put("level", event.getLevel().toString())
                    .put("logger", event.getLoggerName())
                    .put("thread", event.getThreadName())
                    .put("message", event.getFormattedMessage());
            Optional.ofNullable(event.getKeyValuePairs())
                    .ifPresent(pairs -> pairs.forEach(pair -> line.put(
                            pair.key, pair.value instanceof Quoted quoted ? quoted.text : String.valueOf(pair.value))));
            Optional.ofNullable(event.getThrowableProxy())
                    .ifPresent(failure -> line.put("failure", stackTrace.convert(event)));
            return (printable(line.encode()) + "\n").getBytes(StandardCharsets.UTF_8);
        }
    }

    /** The lowest level that is logged. */
    public enum Threshold {
        ERROR,
        WARN,
        INFO,
        DEBUG
    }

    /** The formats that a user can choose. */
    public enum Format {
        /** Human-readable lines. */
        TEXT,
        /** One JSON object per line. */
        JSON
    }
}
