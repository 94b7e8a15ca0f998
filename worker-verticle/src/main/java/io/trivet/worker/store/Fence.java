package io.trivet.worker.store;

import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.util.Collections;
import java.util.List;

/**
 * The fence of a lane as one connection has taken it, and the lane's beat. Each statement raises the beat by one, and
 * says which beat it expects: that which the statement before it leaves. So of two that are under way the second does
 * nothing if the first has failed, although PostgreSQL would carry it out by itself.
 */
final class Fence {
    private final int lane;
    private final long number;
    private long expectedCommits;
    private long commitCount;

    Fence(int lane, long number, long commits) {
        this.lane = lane;
        this.number = number;
        this.expectedCommits = commits;
        this.commitCount = commits;
    }

    int lane() {
        return lane;
    }

    long number() {
        return number;
    }

    /** What the next statement is to expect. */
    long expect() {
        return expectedCommits++;
    }

    /** As of the last statement that has committed. */
    long commitCount() {
        return commitCount;
    }

    /** A statement has committed and left this beat. */
    void reach(long commits) {
        commitCount = commits;
    }

    /** Whether the fence is still this connection's own. That there is an answer is the answer. */
    static final class Check implements FencedQuery<Integer, Integer> {
        /** Any question, and any answer. */
        static final Integer ASKED = 0;

        @Override
        public String sql() {
            return FENCED + "select fence from f";
        }

        @Override
        public void bind(List<Integer> requests, Tuple parameters) {
            // the fence is all that it needs
        }

        @Override
        public List<Integer> results(List<Integer> requests, RowSet<Row> found) {
            return Collections.nCopies(requests.size(), ASKED);
        }
    }
}
