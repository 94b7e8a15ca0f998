package io.trivet.worker.store;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.topology.ClusterMap;
import io.vertx.core.Future;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Tracks the keys of a lane that other replicas may lack.
 *
 * <p>Each upsert appends its keys to the table {@code written_keys}, as one cheap record with a rising position. Nearly
 * all of them are settled within seconds, and are then deleted unread. <em>Sorting</em> moves the others to the table
 * {@code unsettled}, which has an index on the partition.
 *
 * <p>The settled positions are only in memory. After a failure, a few more keys count as unsettled.
 */
final class UnsettledKeys {
    /** Nothing is settled while a replica is unavailable. Beyond this many entries, one entry replaces them all. */
    static final int MAX_ENTRIES = 20_000;

    /** Turns the deleted records {@code o} into entries {@code e}. */
    private static final String INSERT_ENTRIES = """
            insert into unsettled select o.position, e.* from o, unnest(o.partitions, o.keys) as e(partition, key)
            where e.partition >= 0""";

    /** Sorts the records of all lanes. A starting worker needs this, because its number of lanes may have changed. */
    static final String SORT_ALL = "with o as (delete from written_keys returning *)\n" + INSERT_ENTRIES;

    /** A record waits this many ticks to be settled. */
    private static final int PATIENCE = 8;

    private final StoreQueries queries;
    private final Scheduler scheduler;
    private final LongSupplier tickMillis;
    private final Map<Integer, Integer> uncheckedWrites = new HashMap<>();
    private final Set<Integer> newlySettled = new HashSet<>();
    private final ArrayDeque<Long> tickPositions = new ArrayDeque<>();
    private long[] settled = {};
    private long sortedUpTo;
    private long position;

    UnsettledKeys(StoreQueries queries, Scheduler scheduler, LongSupplier tickMillis) {
        this.tickMillis = tickMillis;
        this.queries = queries;
        this.scheduler = scheduler;
    }

    /** The ticks end with the first failure, which closes the store. */
    void start() {
        scheduler.schedule(
                tickMillis.getAsLong(),
                () -> sortUpTo(tickPositions.size() < PATIENCE ? 0 : tickPositions.remove())
                        .onSuccess(newest -> {
                            tickPositions.add(newest);
                            start();
                        }));
    }

    /** Returns a position that may be one tick old. Only the first request of a leader waits for a new one. */
    Future<Long> settle(int partition, long upTo) {
        boolean valid = partition >= 0 && partition < ClusterMap.MAX_PARTITIONS && upTo <= position;
        if (valid && upTo > settledUpTo(partition)) {
            if (partition >= settled.length) {
                settled = Arrays.copyOf(settled, partition + 1);
            }
            settled[partition] = upTo;
            newlySettled.add(partition);
        }
        return upTo == 0 ? sortUpTo(0) : Future.succeededFuture(position);
    }

    long settledUpTo(int partition) {
        return partition >= 0 && partition < settled.length ? settled[partition] : 0;
    }

    private Future<Long> sortUpTo(long last) {
        Sort.Request request = new Sort.Request(
                sortedUpTo, last, Arrays.stream(settled).boxed().toList(), List.copyOf(newlySettled));
        newlySettled.clear();
        sortedUpTo = Math.max(sortedUpTo, last);
        return queries.sort(request).onSuccess(newest -> position = newest);
    }

    /** Counts a partition's entries only after so many writes that it may have too many. */
    void onCommitted(ReplicaStorage.Write write) {
        int writes = uncheckedWrites.merge(write.partition(), write.rows().size(), Integer::sum);
        if (write.clearRows() || writes > MAX_ENTRIES) {
            uncheckedWrites.remove(write.partition());
            queries.collapse(new Collapse.Request(write.partition(), write.clearRows() ? 1 : MAX_ENTRIES));
        }
    }

    /**
     * Sorts records, deletes settled entries, and returns a new position. It stores that position as an empty record.
     * Otherwise PostgreSQL could issue the position again after a crash.
     */
    static final class Sort implements FencedQuery<Sort.Request, Long> {
        /**
         * @param after skips the deleted records, which PostgreSQL keeps during a long transaction
         * @param settled the settled position of each partition, by its number
         */
        record Request(long after, long last, List<Long> settled, List<Integer> newlySettled) {}

        @Override
        public String sql() {
            return Fence.READ_GUARD + """
                    , d as (
                      delete from unsettled using f
                      where partition = any ($5::int[]) and position <= ($4::bigint[])[partition + 1]
                    ), o as (
                      delete from written_keys using f where lane = $1 and position > $6 and position <= $3 returning *
                    ), i as (
                      %s and o.position > coalesce(($4::bigint[])[e.partition + 1], 0)
                    )
                    insert into written_keys (lane, partitions, keys) select $1, '{}', '{}' from f
                    returning position""".formatted(INSERT_ENTRIES);
        }

        @Override
        public void bind(List<Request> requests, Tuple parameters) {
            parameters
                    .addValue(requests.stream().mapToLong(Request::last).max().orElseThrow())
                    .addValue(requests.getLast().settled.toArray(Long[]::new))
                    .addValue(requests.stream()
                            .flatMap(request -> request.newlySettled.stream())
                            .toArray(Integer[]::new))
                    .addValue(requests.get(0).after);
        }

        @Override
        public List<Long> results(List<Request> requests, RowSet<Row> found) {
            return Collections.nCopies(requests.size(), found.iterator().next().getLong(0));
        }
    }

    /** Replaces the entries of a partition by one for all its keys, if it has too many. */
    static final class Collapse implements FencedQuery<Collapse.Request, Integer> {
        record Request(int partition, long maxEntries) {}

        @Override
        public String sql() {
            return Fence.READ_GUARD + """
                    , many as (select from f where (select count(*) from unsettled where partition = $3) > $4),
                    d as (delete from unsettled using many where partition = $3),
                    i as (insert into unsettled select nextval('positions'), $3 from many)
                    select fence from f""";
        }

        @Override
        public void bind(List<Request> requests, Tuple parameters) {
            parameters.addValue(requests.get(0).partition).addValue(requests.get(0).maxEntries);
        }

        @Override
        public List<Integer> results(List<Request> requests, RowSet<Row> found) {
            return List.of(NO_ARGUMENT);
        }
    }
}
