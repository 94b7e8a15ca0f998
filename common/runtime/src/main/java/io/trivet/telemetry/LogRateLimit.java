package io.trivet.telemetry;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.event.KeyValuePair;

/**
 * Limits the warnings and errors that network traffic can cause, so that clients cannot fill the disk. It is a filter
 * in logback.xml because libraries write most of these entries. A logger's next entry reports the dropped ones as
 * {@code suppressed}.
 */
public final class LogRateLimit extends Filter<ILoggingEvent> {
    static final List<String> LIMITED_LOGGERS = List.of(
            "com.hazelcast.",
            "io.netty.",
            "io.vertx.",
            "io.trivet.core.consensus.protocol.",
            "io.trivet.membership.HeartbeatFilter",
            "io.trivet.transport.cluster.ClusterBus",
            "io.trivet.transport.cluster.HazelcastMember",
            "io.trivet.transport.port.HazelcastVersionCheck",
            "io.trivet.transport.port.PortLimits",
            "io.trivet.transport.cluster.NodeDiscovery",
            "io.trivet.transport.port.TlsHandshake",
            "io.trivet.transport.port.TlsPort",
            "io.trivet.http.");
    private static final int ENTRIES_PER_WINDOW = 10;
    private static final long WINDOW_MILLIS = 60_000;

    /** Libraries quote malformed input, which can be a megabyte long. This is enough for a deep stack trace. */
    private static final int MAX_ENTRY_CHARS = 128 << 10;

    private final Map<String, Window> windowsByLogger = new HashMap<>();

    private static final class Window {
        private long start;
        private int entries;
        private long suppressed;
    }

    @Override
    public synchronized FilterReply decide(ILoggingEvent event) {
        String logger = event.getLoggerName();
        if (!event.getLevel().isGreaterOrEqual(Level.WARN)
                || LIMITED_LOGGERS.stream().noneMatch(logger::startsWith)) {
            return FilterReply.NEUTRAL;
        }
        Window window = windowsByLogger.computeIfAbsent(logger, first -> new Window());
        // The wall clock can be set back.
        if (Math.abs(event.getTimeStamp() - window.start) >= WINDOW_MILLIS) {
            window.start = event.getTimeStamp();
            window.entries = 0;
        }
        if (window.entries == ENTRIES_PER_WINDOW || length(event) > MAX_ENTRY_CHARS) {
            window.suppressed++;
            return FilterReply.DENY;
        }
        window.entries++;
        if (window.suppressed > 0 && event instanceof LoggingEvent mutable) {
            mutable.addKeyValuePair(new KeyValuePair("suppressed", window.suppressed));
            window.suppressed = 0;
        }
        return FilterReply.NEUTRAL;
    }

    private static int length(ILoggingEvent event) {
        return String.valueOf(event.getFormattedMessage()).length()
                + ThrowableProxyUtil.asString(event.getThrowableProxy()).length();
    }
}
