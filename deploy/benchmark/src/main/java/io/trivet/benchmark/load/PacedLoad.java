package io.trivet.benchmark.load;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Clients that send by a timetable until they are told to stop. Each has one operation under way; who is late sends the
 * next at once, so that nothing that was to be sent is left out. All of it is on one event loop.
 */
public final class PacedLoad implements AutoCloseable {
    private final Vertx vertx;
    private final Context context;
    private final Timetable timetable;
    private final List<ClientLoop> clients;
    private boolean stopped;

    /** Says whether it was answered with success. */
    public interface Client extends Supplier<Future<Boolean>> {}

    private PacedLoad(Vertx vertx, Timetable timetable, List<Client> clients) {
        this.vertx = vertx;
        this.context = vertx.getOrCreateContext();
        this.timetable = timetable;
        this.clients = IntStream.range(0, clients.size())
                .mapToObj(number -> new ClientLoop(number, clients.get(number)))
                .toList();
    }

    public static PacedLoad start(Vertx vertx, double perSecond, List<Client> clients) {
        Timetable timetable = new Timetable(System.nanoTime(), perSecond, clients.size());
        PacedLoad load = new PacedLoad(vertx, timetable, clients);
        load.context.runOnContext(ignored -> load.clients.forEach(ClientLoop::next));
        return load;
    }

    /** All there were, once the last is answered. */
    public Future<List<TimedOperation>> stop() {
        context.runOnContext(ignored -> stopped = true);
        return Future.all(clients.stream().map(loop -> loop.finished.future()).toList())
                .map(ended -> clients.stream()
                        .flatMap(loop -> loop.operations.stream())
                        .toList());
    }

    /** As {@link #stop}, for whoever has lost interest. */
    @Override
    public void close() {
        stop();
    }

    private final class ClientLoop {
        private static final double NANOS_PER_MILLI = 1e6;

        private final int number;
        private final Client client;
        private final Promise<Void> finished = Promise.promise();
        private final List<TimedOperation> operations = new ArrayList<>();
        private long sequence;

        ClientLoop(int number, Client client) {
            this.number = number;
            this.client = client;
        }

        private void next() {
            long due = timetable.dueNanos(number, sequence++);
            long delayMillis = (long) Math.ceil((due - System.nanoTime()) / NANOS_PER_MILLI);
            if (delayMillis > 0) {
                vertx.setTimer(delayMillis, timer -> send(due));
            } else {
                send(due);
            }
        }

        private void send(long due) {
            if (stopped) {
                finished.complete();
                return;
            }
            client.get().otherwise(false).onSuccess(succeeded -> {
                operations.add(new TimedOperation(number, due, System.nanoTime(), succeeded));
                next();
            });
        }
    }
}
