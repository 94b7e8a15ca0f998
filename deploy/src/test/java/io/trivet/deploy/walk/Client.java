package io.trivet.deploy.walk;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.deploy.walk.History.Seen;
import io.trivet.deploy.walk.Http.Answer;
import io.trivet.deploy.walk.Operation.Ending;
import io.trivet.deploy.walk.Operation.Kind;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/** Reads and writes keys, records that, and holds every answer against the key's history. */
final class Client {
    private static final Operation.Action GET = new Operation.Action.Get();
    private static final Operation.Action INCREMENT = new Operation.Action.Increment(1);

    private final io.trivet.deploy.walk.Operation.Sender sender;

    Client(io.trivet.deploy.walk.Operation.Sender sender) {
        this.sender = sender;
    }

    /** Nothing, when nobody could be asked. */
    Future<Optional<Answer>> read(History history) {
        long known = history.newest();
        long begun = System.nanoTime();
        return run(history, GET, Precondition.NONE).map(ending -> {
            if (ending.kind() != Kind.DONE) {
                return Optional.empty();
            }
            Answer answer = ending.answer();
            boolean exists = answer.status() == 200;
            history.read(new Seen(
                    exists ? version(history, ending) : 0,
                    exists ? answer.content() : "",
                    known,
                    begun,
                    ending.through()));
            return Optional.of(answer);
        });
    }

    private static long version(History history, Ending ending) {
        return ending.answer()
                .version()
                .orElseThrow(() -> new Violation(
                        "Key %s: expected a Trivet-Version through %s, found none.", history.key(), ending.through()));
    }

    Future<Kind> put(History history, String value, Precondition condition) {
        return write(
                history,
                new Operation.Action.Put(Bytes.utf8(value), "text/plain", Operation.Action.NO_TTL),
                condition,
                value);
    }

    /** Counts one up. Version and value are the same number for ever, when nobody does anything else to the key. */
    Future<Kind> increment(History history) {
        return write(history, INCREMENT, Precondition.NONE, "");
    }

    private Future<Kind> write(History history, Operation.Action action, Precondition condition, String value) {
        long known = history.newest();
        history.begin();
        long begun = System.nanoTime();
        return run(history, action, condition).map(ending -> {
            switch (ending.kind()) {
                case DONE -> {
                    String stored = value.isEmpty() ? ending.answer().content() : value;
                    long version = version(history, ending);
                    history.acknowledged(new Seen(version, stored, known, begun, ending.through()));
                }
                case DECLINED, NOT_DONE -> history.refused(value);
                case UNKNOWN -> history.unknown();
            }
            return ending.kind();
        });
    }

    private Future<Ending> run(History history, Operation.Action action, Precondition condition) {
        return perform(history.key(), action, condition);
    }

    /** Anything, recorded and not judged. */
    Future<Ending> perform(String key, Operation.Action action, Precondition condition) {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        OperationId id = OperationId.of(System.currentTimeMillis(), random.nextLong(), random.nextLong());
        Recording.Begun call = sender.clerk().recording().begin(key, id, action, condition);
        return new io.trivet.deploy.walk.Operation(sender, Wire.request(key, id, action, condition))
                .run()
                .map(ending -> {
                    call.end(Wire.result(action, ending));
                    return ending;
                });
    }
}
