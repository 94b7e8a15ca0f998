package io.trivet.register.leader;

import io.trivet.register.host.Host;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.function.Supplier;

/**
 * The fills of all leaders of a lane. After each portion a fill rests for as long as the others would take to bring one
 * each, one after the other: so together they are no more work at a time than one alone, however many partitions are on
 * their way, and clients get the rest of the machine. The busier it is, the longer is the rest.
 */
final class Fills {
    private static final long LONGEST_REST = 2_000;

    /** Fills that start together have not rested yet. Without this limit each would hold a large value at once. */
    private static final long MAX_BYTES = 4 << 20;

    private final Host host;
    private int underWay;
    private long bytesUnderWay;

    Fills(Host host) {
        this.host = host;
    }

    Future<Void> run(Supplier<Future<Void>> fill) {
        underWay++;
        return fill.get().onComplete(result -> underWay--);
    }

    /** Waits for other portions if they hold too many bytes. Each of those has a time limit. */
    Future<Void> portion(long bytes, Supplier<Future<Void>> portion) {
        Promise<Void> room = Promise.promise();
        awaitRoom(room);
        return room.future().compose(ready -> {
            long begun = host.timing().now();
            Future<Void> brought = portion.get();
            bytesUnderWay += bytes;
            return brought.andThen(done -> bytesUnderWay -= bytes)
                    .compose(done -> rest(host.timing().now() - begun));
        });
    }

    private void awaitRoom(Promise<Void> room) {
        if (bytesUnderWay < MAX_BYTES) {
            room.complete();
        } else {
            host.timing().after(host.settings().times().resend(), () -> awaitRoom(room));
        }
    }

    private Future<Void> rest(long took) {
        long rest = Math.min((underWay - 1) * took, LONGEST_REST);
        if (rest == 0) {
            return Future.succeededFuture();
        }
        return host.timing().rest(rest);
    }
}
