package io.trivet.rest.batch;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.rest.data.DataPlane;
import io.trivet.rest.data.DataPlane.Terms;
import io.trivet.rest.http.Admission;
import io.trivet.rest.http.ProblemType;
import io.trivet.rest.http.Refusal;
import io.trivet.rest.http.Response;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A batch that is under way: many keys at once, and the operations on one key one after the other. */
final class BatchRun {
    /** Large values of one batch go one after the other, so that other clients get their turns between them. */
    private static final int BYTES_AT_ONCE = 256 << 10;

    private final DataPlane data;
    private final List<BatchItem> items;
    private final ArrayDeque<Iterator<Integer>> keys = new ArrayDeque<>();
    private final BatchPace pace;
    private final BatchAnswers answers;
    private final Set<Bytes> unknown = new HashSet<>();
    private final Promise<Response> end = Promise.promise();
    private int underWay;
    private long bytesUnderWay;
    private boolean starting;

    BatchRun(DataPlane data, List<BatchItem> items, BatchPace pace, Admission.Ticket ticket) {
        this.data = data;
        this.items = items;
        this.pace = pace;
        this.answers = new BatchAnswers(items.size(), data.settings().sizes().batch(), ticket);
        byKey(items).forEach(operations -> keys.add(operations.iterator()));
    }

    private static Collection<List<Integer>> byKey(List<BatchItem> items) {
        Map<Bytes, List<Integer>> byKey = new LinkedHashMap<>();
        for (int i = 0; i < items.size(); i++) {
            byKey.computeIfAbsent(items.get(i).key(), key -> new ArrayList<>()).add(i);
        }
        return byKey.values();
    }

    Future<Response> begin() {
        startMore();
        return end.future();
    }

    /** A loop instead of recursion: a thousand operations may be refused as soon as they start. */
    private void startMore() {
        if (starting) {
            return;
        }
        starting = true;
        while (!keys.isEmpty() && underWay < pace.atOnce() && bytesUnderWay < BYTES_AT_ONCE) {
            startNext(keys.poll());
        }
        starting = false;
        if (underWay == 0 && !end.future().isComplete()) {
            end.complete(answers.response());
        }
    }

    private void startNext(Iterator<Integer> operationsOfKey) {
        int index = operationsOfKey.next();
        BatchItem item = items.get(index);
        int bytes =
                item.action() instanceof Operation.Action.Put put ? put.value().length() : 0;
        long millis = pace.millisLeft();
        underWay++;
        bytesUnderWay += bytes;
        Future.succeededFuture()
                .compose(now -> unknown.contains(item.key()) ? held() : run(item, millis))
                .onComplete(result -> {
                    underWay--;
                    bytesUnderWay -= bytes;
                    pace.finished(millis - pace.millisLeft());
                    if (result.failed()) {
                        failed(index, result.cause());
                    } else {
                        answers.set(index, result.result());
                    }
                    if (operationsOfKey.hasNext()) {
                        keys.addFirst(operationsOfKey);
                    }
                    startMore();
                });
    }

    private Future<byte[]> run(BatchItem item, long millis) {
        if (pace.isTooLate()) {
            return Future.failedFuture(new Refusal(
                    ProblemType.UNAVAILABLE,
                    "The batch ran out of time before this operation started. Nothing was changed. Send it again."));
        }
        if (item.isRead()) {
            return data.readLinearizable(item.key(), millis).map(seen -> answers.seen(item.key(), seen));
        }
        Terms terms = new Terms(item.condition(), millis, item.id());
        return data.write(item.key(), item.action(), terms)
                .map(written -> BatchAnswers.encode(item.key(), answers.written(written)));
    }

    /** What is unknown may still take effect, and would then overtake what comes after it. */
    private static Future<byte[]> held() {
        return Future.failedFuture(new Refusal(
                ProblemType.UNAVAILABLE,
                "Nobody knows whether the operation before this one, on the same key, took effect; so this one was not"
                        + " begun. Settle that one first."));
    }

    private void failed(int index, Throwable cause) {
        BatchItem item = items.get(index);
        if (cause instanceof Refusal refusal) {
            answers.set(index, BatchAnswers.encode(item.key(), BatchAnswers.refused(refusal)));
            if (refusal.type().isUnknown()) {
                unknown.add(item.key());
            }
        } else {
            end.tryFail(cause);
        }
    }
}
