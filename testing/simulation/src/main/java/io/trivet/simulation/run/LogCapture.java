package io.trivet.simulation.run;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/**
 * Passes Trivet's log to the run on the current thread. All mutants share this class, because Logback would otherwise
 * keep an appender of each mutant, and with it all classes of that mutant.
 */
public final class LogCapture extends UnsynchronizedAppenderBase<ILoggingEvent> {
    private static final ThreadLocal<Consumer<ILoggingEvent>> READER = new ThreadLocal<>();

    static {
        Logger logger = (Logger) LoggerFactory.getLogger("io.trivet");
        logger.setAdditive(false);
        logger.setLevel(Level.INFO);
        LogCapture appender = new LogCapture();
        appender.start();
        logger.addAppender(appender);
    }

    public static <T> T during(Supplier<T> run, Consumer<ILoggingEvent> reader) {
        READER.set(reader);
        try {
            return run.get();
        } finally {
            READER.remove();
        }
    }

    @Override
    protected void append(ILoggingEvent event) {
        Optional.ofNullable(READER.get()).ifPresent(reader -> reader.accept(event));
    }
}
