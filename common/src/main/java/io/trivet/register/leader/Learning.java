package io.trivet.register.leader;

import io.trivet.cluster.WorkerSet;
import io.trivet.register.message.Answer;
import io.trivet.register.message.Request;
import io.trivet.register.row.Bytes;
import io.trivet.register.row.Row;
import io.vertx.core.Future;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** How a leader comes to know a key: from a quorum, or from its own acceptor once the partition is verified. */
final class Learning {
    /** Smaller values load even when memory is full. The number of keys bounds them. */
    private static final int SMALL = 1 << 10;

    private final Leader leader;
    private final Bytes key;
    private final Map<Integer, Optional<Row>> answers = new TreeMap<>();
    private long reserved;
    private long missing;

    Learning(Leader leader, Bytes key) {
        this.leader = leader;
        this.key = key;
    }

    /** In the key's turn. */
    Future<Void> learn(KeyQueue queue) {
        Claim claim = leader.claim();
        boolean own = leader.isVerified();
        WorkerSet targets = own ? WorkerSet.of(leader.host().self()) : claim.members();
        Request read = claim.read(key);
        return Poll.of(claim, targets, read, leader.settings().times().stepLimit(), (worker, answer) -> {
                    remember(worker, ((Answer.Rows) answer).rows().get(0));
                    return missing > 0 || own || claim.isQuorum(WorkerSet.ofAll(answers.keySet()));
                })
                .onFailure(cause -> leader.resign("a key could not be learned in time"))
                .compose(enough -> {
                    if (missing > 0) {
                        answers.clear();
                        return retryWithRoom(
                                queue, leader.now() + leader.settings().times().stepLimit());
                    }
                    return own ? trust(queue) : judge(queue, claim);
                })
                .andThen(done -> release());
    }

    /** Only an answer tells the size of the value. If the value does not fit, it is read again later. */
    private void remember(int worker, Optional<Row> row) {
        answers.put(worker, row);
        int size = row.map(found -> found.state().content().length()).orElse(0);
        if (size > SMALL && reserved == 0) {
            missing = size;
            tryReserve();
        }
    }

    private boolean tryReserve() {
        if (leader.lane().values().tryLoad(missing)) {
            reserved = missing;
            missing = 0;
        }
        return missing == 0;
    }

    private void release() {
        leader.lane().values().loaded(reserved);
        reserved = 0;
    }

    private Future<Void> retryWithRoom(KeyQueue queue, long deadline) {
        return leader.host().timing().rest(leader.settings().times().resend()).compose(rested -> {
            if (leader.now() >= deadline) {
                leader.resign("there was no memory to load a key");
            }
            if (leader.isOver()) {
                return Future.failedFuture(LeadershipOver.OVER);
            }
            return tryReserve() ? learn(queue) : retryWithRoom(queue, deadline);
        });
    }

    private Future<Void> trust(KeyQueue queue) {
        queue.knowledge().learn(answers.get(leader.host().self()), true);
        return Future.succeededFuture();
    }

    private Future<Void> judge(KeyQueue queue, Claim claim) {
        Optional<Row> highest = answers.values().stream()
                .flatMap(Optional::stream)
                .reduce((a, b) -> b.stamp().isAbove(a.stamp()) ? b : a);
        if (highest.isEmpty()) {
            queue.knowledge()
                    .learn(Optional.empty(), answers.containsKey(leader.host().self()));
            return Future.succeededFuture();
        }
        Row row = highest.get();
        WorkerSet holders = holders(row);
        boolean own = holders.contains(leader.host().self());
        if (leader.host().rules().believes(claim.isQuorum(holders), own)) {
            queue.knowledge().learn(highest, own);
            return Future.succeededFuture();
        }
        Row anew = leader.host().rules().adopted(row, claim.ballot(), own);
        Future<Void> finished = queue.step(anew, "restamp");
        return leader.host()
                .rules()
                .finished(
                        finished,
                        () -> new Learning(leader, key).learn(queue),
                        leader.host().timing());
    }

    private WorkerSet holders(Row row) {
        WorkerSet workers = WorkerSet.empty();
        for (Map.Entry<Integer, Optional<Row>> answer : answers.entrySet()) {
            if (answer.getValue().filter(r -> r.stamp().equals(row.stamp())).isPresent()) {
                workers = workers.with(answer.getKey());
            }
        }
        return workers;
    }
}
