package io.trivet.simulation.node;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import io.trivet.core.consensus.protocol.KeyInDoubtException;
import io.trivet.simulation.workload.CheckingListener;

/** Puts the log of the nodes into the trace of a run. A logged error is a violation. */
public record NodeLog(NodeCluster cluster) {
    public void add(ILoggingEvent event) {
        cluster.trace().add(() -> describe(event));
        if (event.getLevel() == Level.ERROR && !isDoubt(event)) {
            cluster.invariants().report(describe(event) + " " + ThrowableProxyUtil.asString(event.getThrowableProxy()));
        }
    }

    /** Whether the code that runs now belongs to a node of this cluster. */
    public boolean isInTurn() {
        return cluster.nodes().stream().anyMatch(node -> node.time().isInTurn());
    }

    /** {@link CheckingListener} checks that damage explains each doubt. */
    private static boolean isDoubt(ILoggingEvent event) {
        return event.getLoggerName().equals(KeyInDoubtException.class.getName());
    }

    private String describe(ILoggingEvent event) {
        return cluster.nodes().stream()
                .filter(node -> node.time().isInTurn())
                .map(node -> node + " " + event)
                .findFirst()
                .orElseGet(event::toString);
    }
}
