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
 * Runs clients that send at a fixed rate until they are stopped. Each client has at most one operation in flight. A
 * late client sends its next operation immediately, so none is skipped. All clients share one event loop.
 */
public final class PacedLoad implements AutoCloseable {
    private final Vertx vertx;
    private final Context context;
    private final Timetable timetable;
    private final List<ClientLoop> clients;
    private boolean stopped;

    /** Sends one operation and reports whether it succeeded. */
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

    /** Stops sending, and returns all operations once the last one has finished. */
    public Future<List<TimedOperation>> stop() {
        context.runOnContext(ignored -> stopped = true);
        return Future.all(clients.stream().map(loop -> loop.finished.future()).toList())
                .map(ended -> clients.stream()
                        .flatMap(loop -> loop.operations.stream())
                        .toList());
    }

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

    /** A finished operation, with times from {@link System#nanoTime}. */
    public record TimedOperation(int client, long dueNanos, long endNanos, boolean succeeded) {
        /** Counts from the due time, because a real caller would also have waited for a late send. */
        public long latencyMicros() {
            return (endNanos - dueNanos) / 1_000;
        }
    }

    /**
     * Schedules the clients round-robin at equal intervals, regardless of response times.
     *
     * @param perSecond the total rate of all clients
     */
    record Timetable(long startNanos, double perSecond, int clients) {
        private static final double NANOS_PER_SECOND = 1e9;

        long dueNanos(int client, long sequence) {
            return startNanos + (long) ((sequence * clients + client) * NANOS_PER_SECOND / perSecond);
        }
    }
}
