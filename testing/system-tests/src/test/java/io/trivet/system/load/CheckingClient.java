package io.trivet.system.load;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.system.check.CallRecorder;
import io.trivet.system.check.GuaranteeViolation;
import io.trivet.system.check.HttpCallMapper;
import io.trivet.system.check.KeyVersionChecker;
import io.trivet.system.check.KeyVersionChecker.Seen;
import io.trivet.system.cluster.TestHttpClient.Answer;
import io.trivet.system.load.RetriedOperation.Completion;
import io.trivet.system.load.RetriedOperation.Kind;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/** Reads and writes keys, records each call, and passes the responses to the key's {@link KeyVersionChecker}. */
public final class CheckingClient {
    private static final Operation.Action GET = new Operation.Action.Get();
    private static final Operation.Action INCREMENT = new Operation.Action.Increment(1);

    private final RetriedOperation.Sender sender;

    public CheckingClient(RetriedOperation.Sender sender) {
        this.sender = sender;
    }

    /** The result is empty if no node served the read. */
    Future<Optional<Answer>> read(KeyVersionChecker history) {
        long known = history.newest();
        long startNanos = System.nanoTime();
        return run(history, GET, Precondition.NONE).map(completion -> {
            if (completion.kind() != Kind.DONE) {
                return Optional.empty();
            }
            Answer answer = completion.answer();
            boolean exists = answer.status() == 200;
            history.read(new Seen(
                    exists ? version(history, completion) : 0,
                    exists ? answer.content() : "",
                    known,
                    startNanos,
                    completion.through()));
            return Optional.of(answer);
        });
    }

    private static long version(KeyVersionChecker history, Completion completion) {
        return completion
                .answer()
                .version()
                .orElseThrow(() -> new GuaranteeViolation(
                        "Key %s: expected a Trivet-Version through %s, found none.",
                        history.key(), completion.through()));
    }

    Future<Kind> put(KeyVersionChecker history, String value, Precondition condition) {
        return write(
                history,
                new Operation.Action.Put(Bytes.utf8(value), "text/plain", Operation.Action.NO_TTL),
                condition,
                value);
    }

    /** Adds one. If a key is only ever incremented, its value equals its version. */
    Future<Kind> increment(KeyVersionChecker history) {
        return write(history, INCREMENT, Precondition.NONE, "");
    }

    private Future<Kind> write(
            KeyVersionChecker history, Operation.Action action, Precondition condition, String value) {
        long known = history.newest();
        history.begin();
        long startNanos = System.nanoTime();
        return run(history, action, condition).map(completion -> {
            switch (completion.kind()) {
                case DONE -> {
                    String stored = value.isEmpty() ? completion.answer().content() : value;
                    long version = version(history, completion);
                    history.acknowledged(new Seen(version, stored, known, startNanos, completion.through()));
                }
                case DECLINED, NOT_DONE -> history.refused(value);
                case UNKNOWN -> history.unknown();
            }
            return completion.kind();
        });
    }

    private Future<Completion> run(KeyVersionChecker history, Operation.Action action, Precondition condition) {
        return perform(history.key(), action, condition);
    }

    /** Records the call without checking versions. */
    public Future<Completion> perform(String key, Operation.Action action, Precondition condition) {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        OperationId id = OperationId.of(System.currentTimeMillis(), random.nextLong(), random.nextLong());
        CallRecorder.PendingCall call = sender.recorders().recorder().begin(key, id, action, condition);
        return new RetriedOperation(sender, HttpCallMapper.request(key, id, action, condition))
                .run()
                .map(completion -> {
                    call.end(HttpCallMapper.result(action, completion));
                    return completion;
                });
    }
}
