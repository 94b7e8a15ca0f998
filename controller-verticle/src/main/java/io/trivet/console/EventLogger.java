package io.trivet.console;

import io.trivet.console.EventDetector.Event;
import io.trivet.console.EventDetector.Kind;
import java.util.LinkedHashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Writes the cluster's events to the log. Each node has its own limit, so a node that keeps failing cannot fill the log
 * or hide the others. Events of the whole cluster have no limit: they are rare, because an outage counts only after
 * seconds.
 */
final class EventLogger {
    private static final Logger LOG = LoggerFactory.getLogger(EventLogger.class);
    private static final int LINES_PER_WINDOW = 10;
    private static final long WINDOW_MILLIS = 60_000;

    private final Map<String, Tally> byNode = new LinkedHashMap<>();
    private long windowStart;

    private record Tally(int events, Event last) {}

    void log(Event event) {
        Tally tally = byNode.merge(event.node(), new Tally(1, event), (old, one) -> new Tally(old.events + 1, event));
        if (event.node().isEmpty() || tally.events <= LINES_PER_WINDOW) {
            line(event).log(event.text());
        }
    }

    /** Ends each window with the last event that it has held back, so that the log shows the node's final state. */
    void tick(long now) {
        if (Math.abs(now - windowStart) >= WINDOW_MILLIS) {
            byNode.forEach((node, tally) -> {
                if (!node.isEmpty() && tally.events > LINES_PER_WINDOW) {
                    line(tally.last)
                            .addKeyValue("suppressed", tally.events - LINES_PER_WINDOW - 1)
                            .log(tally.last.text());
                }
            });
            byNode.clear();
            windowStart = now;
        }
    }

    private static LoggingEventBuilder line(Event event) {
        return LOG.atLevel(event.kind() == Kind.FAILURE ? Level.WARN : Level.INFO);
    }
}
