package io.trivet.benchmark.system;

import io.trivet.benchmark.load.Load;
import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.postgres.PostgresAccess;
import java.util.List;
import java.util.Map;

/** Something that runs to be measured. It ends, and nothing of it is left, when it is closed. */
public interface SystemUnderTest extends AutoCloseable {
    /** @param round counted from 0: in each, other nodes get the connections of which there are not enough for all */
    Load createLoad(Measurement measurement, int round);

    /** Stores all keys. */
    default void preload(DataSet data) {}

    /** Does what would otherwise have to be done while it is measured. */
    default void beforeMeasurement() {}

    Map<ProcessKind, List<Long>> processes();

    default List<PostgresAccess> databases() {
        return List.of();
    }

    /** Megabytes of live and dead objects in the heap of the worker that has most, where there are workers. */
    default double maxHeapMegabytes() {
        return 0;
    }

    @Override
    void close();
}
