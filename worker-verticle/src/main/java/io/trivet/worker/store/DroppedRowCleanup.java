package io.trivet.worker.store;

import io.trivet.core.Scheduler;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Deletes in the background what emptied partitions held, a page at a time, so that no commit waits for it long. */
final class DroppedRowCleanup {
    private static final long PAUSE_MILLIS = 50;

    private final Scheduler scheduler;
    private final int pageRows;
    private final Consumer<FencedStatement> pipeline;
    private final TreeMap<Integer, Integer> remaining;
    private boolean running;
    private boolean stopped;

    /** @param cleared partitions that may still hold something, with the fill that is alive in them */
    DroppedRowCleanup(
            Scheduler scheduler, int pageRows, Map<Integer, Integer> cleared, Consumer<FencedStatement> pipeline) {
        this.scheduler = scheduler;
        this.pageRows = pageRows;
        this.pipeline = pipeline;
        this.remaining = new TreeMap<>(cleared);
    }

    void start() {
        scheduleNext();
    }

    /** This partition has been emptied, and that is durable. */
    void onCleared(int partition, int liveGeneration) {
        remaining.put(partition, liveGeneration);
        scheduleNext();
    }

    void stop() {
        stopped = true;
    }

    private void scheduleNext() {
        if (!running && !stopped && !remaining.isEmpty()) {
            running = true;
            scheduler.schedule(PAUSE_MILLIS, this::deletePage);
        }
    }

    private void deletePage() {
        if (stopped) {
            return;
        }
        int partition = remaining.firstKey();
        int liveGeneration = remaining.get(partition);
        DeletePage statement = new DeletePage(partition, liveGeneration, pageRows);
        // When it fails the store is lost, and the next one begins by sweeping.
        statement.deleted().onSuccess(deleted -> onPageDeleted(partition, liveGeneration, deleted));
        pipeline.accept(statement);
    }

    private void onPageDeleted(int partition, int liveGeneration, int deleted) {
        if (deleted < pageRows) {
            remaining.remove(partition, liveGeneration);
        }
        running = false;
        scheduleNext();
    }

    /** Deletes a page of what a partition held before it was emptied. Tells how many rows these were. */
    static final class DeletePage implements FencedStatement {
        static final String SQL = UpsertSql.FENCED + """
                , d as (
                  delete from rows using f
                  where rows.ctid = any (array(
                    select r.ctid from rows r where r.partition = $4 and r.fill < $5
                    order by r.partition, r.fill, r.key limit $6))
                  returning 1
                )
                select f.beat, (select count(*) from d) as deleted from f""";

        private final int partition;
        private final int liveGeneration;
        private final int maxRows;
        private final Promise<Integer> deleted = Promise.promise();

        DeletePage(int partition, int liveGeneration, int maxRows) {
            this.partition = partition;
            this.liveGeneration = liveGeneration;
            this.maxRows = maxRows;
        }

        Future<Integer> deleted() {
            return deleted.future();
        }

        @Override
        public String sql() {
            return SQL;
        }

        @Override
        public void bind(Tuple parameters) {
            parameters.addValue(partition).addValue(liveGeneration).addValue((long) maxRows);
        }

        @Override
        public Runnable verify(RowSet<Row> found) {
            int rows = found.iterator().next().getInteger("deleted");
            return () -> deleted.complete(rows);
        }

        @Override
        public void fail(StoreException cause) {
            deleted.fail(cause);
        }
    }
}
