package io.trivet.worker.store;

import io.vertx.core.Future;
import io.vertx.sqlclient.PreparedStatement;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.util.List;
import java.util.Map;

/**
 * A query that answers several questions at once. It reads the lane's fence together with what it is about, and returns
 * nothing at all unless it has found it: so nothing is answered that somebody else may have changed meanwhile.
 */
interface FencedQuery<Q, A> {
    /** Finds the fence. Its two parameters are the first of every query. */
    String FENCED = "with f as (select fence from fences where lane = $1 and fence = $2)\n";

    String sql();

    /** Those after the first two. */
    void bind(List<Q> requests, Tuple parameters);

    /** One for each question, in their order. */
    List<A> results(List<Q> requests, RowSet<Row> found);

    /** A connection that asks, under a fence. */
    record Executor(Map<String, PreparedStatement> statements, Fence fence) {
        <Q, A> Future<List<A>> execute(FencedQuery<Q, A> query, List<Q> requests) {
            Tuple parameters = Tuple.of(fence.lane(), fence.number());
            query.bind(requests, parameters);
            return statements
                    .get(query.sql())
                    .query()
                    .execute(parameters)
                    .map(found -> answers(query, requests, found));
        }

        private static <Q, A> List<A> answers(FencedQuery<Q, A> query, List<Q> requests, RowSet<Row> found) {
            if (found.size() == 0) {
                throw Failures.fenced();
            }
            return query.results(requests, found);
        }
    }
}
