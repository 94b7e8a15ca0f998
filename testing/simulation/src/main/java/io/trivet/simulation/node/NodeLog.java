package io.trivet.simulation.node;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.trivet.core.consensus.protocol.KeyInDoubtException;
import io.trivet.simulation.run.RunResult;
import io.trivet.simulation.workload.CheckingListener;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/** Puts the log of the nodes into the trace of the run on the current thread. A logged error is a violation. */
final class NodeLog extends UnsynchronizedAppenderBase<ILoggingEvent> {
    private static final ThreadLocal<NodeCluster> RUNNING = new ThreadLocal<>();

    static {
        Logger logger = (Logger) LoggerFactory.getLogger("io.trivet");
        logger.setAdditive(false);
        logger.setLevel(Level.INFO);
        NodeLog appender = new NodeLog();
        appender.start();
        logger.addAppender(appender);
    }

    static RunResult during(NodeCluster cluster, Supplier<RunResult> run) {
        RUNNING.set(cluster);
        try {
            return run.get();
        } finally {
            RUNNING.remove();
        }
    }

    @Override
    protected void append(ILoggingEvent event) {
        Optional.ofNullable(RUNNING.get()).ifPresent(cluster -> {
            cluster.trace().add(() -> describe(cluster, event));
            if (event.getLevel() == Level.ERROR && !isDoubt(event)) {
                cluster.invariants()
                        .report(describe(cluster, event) + " "
                                + ThrowableProxyUtil.asString(event.getThrowableProxy()));
            }
        });
    }

    /** {@link CheckingListener} checks that damage explains each doubt. */
    private static boolean isDoubt(ILoggingEvent event) {
        return event.getLoggerName().equals(KeyInDoubtException.class.getName());
    }

    private static String describe(NodeCluster cluster, ILoggingEvent event) {
        return cluster.nodes().stream()
                .filter(node -> node.time().isInTurn())
                .map(node -> node + " " + event)
                .findFirst()
                .orElseGet(event::toString);
    }
}
