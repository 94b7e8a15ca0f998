package io.trivet.transport.cluster;

import com.hazelcast.core.HazelcastInstance;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import io.vertx.spi.cluster.hazelcast.impl.SubsMapHelper;
import io.vertx.spi.cluster.hazelcast.impl.Throttling;
import java.lang.reflect.Field;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The cluster manager of one Hazelcast instance. It stops the threads that Vert.x would keep until the process exits.
 * Otherwise each restart of Hazelcast would leave two threads and the whole instance behind.
 */
final class DisposableClusterManager extends HazelcastClusterManager {
    private static final Logger LOG = LoggerFactory.getLogger(DisposableClusterManager.class);

    DisposableClusterManager(HazelcastInstance hazelcast) {
        super(hazelcast);
    }

    /** The superclass stops the event executor only while Hazelcast runs, and the throttling executor never. */
    void stopThreads() {
        stop(read(HazelcastClusterManager.class, "eventExecutor", this));
        stop(read(HazelcastClusterManager.class, "subsMapHelper", this)
                .flatMap(helper -> read(SubsMapHelper.class, "throttling", helper))
                .flatMap(throttling -> read(Throttling.class, "executorService", throttling)));
    }

    private static void stop(Optional<Object> executor) {
        executor.map(ExecutorService.class::cast).ifPresent(ExecutorService::shutdownNow);
    }

    /** The result is empty if the field is unreadable, or if a failed join has not set it. */
    private static Optional<Object> read(Class<?> type, String name, Object owner) {
        try {
            Field field = type.getDeclaredField(name);
            field.setAccessible(true);
            return Optional.ofNullable(field.get(owner));
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.warn("Cannot stop a thread of the cluster manager. Use the version of Vert.x that Trivet ships.", e);
            return Optional.empty();
        }
    }
}
