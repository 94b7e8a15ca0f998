package io.trivet.benchmark.load;

import io.trivet.local.tools.Cancellation;
import io.trivet.local.tools.UserError;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Runs clients that each send their next operation as soon as the previous one has finished. */
public record ClosedLoop(int count, IntFunction<Client> clientByNumber, Cancellation cancellation) {
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(60);
    private static final long POLL_MILLIS = 50;

    /** Sends one operation. It must complete asynchronously, or the loop would overflow the stack. */
    public interface Client extends Supplier<CompletionStage<Verdict>> {}

    public enum Verdict {
        APPLIED,
        REJECTED,
        UNKNOWN;

        static Verdict of(Object response, Throwable failure) {
            return failure == null ? APPLIED : UNKNOWN;
        }
    }

    /**
     * @param unknown the number of errors whose operation may have been applied
     */
    public record Outcome(LoadSample sample, long unknown) {}

    public Outcome run(Duration duration) {
        List<Client> clients =
                IntStream.range(0, count).mapToObj(clientByNumber).toList();
        long startNanos = System.nanoTime();
        List<ClientLoop> all = clients.stream()
                .map(client -> new ClientLoop(client, startNanos + duration.toNanos()))
                .toList();
        await(all.stream().map(ClientLoop::start).toArray(CompletableFuture<?>[]::new), duration.plus(GRACE_PERIOD));
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        List<Long> micros = all.stream().flatMap(loop -> loop.micros.stream()).toList();
        long unknown = all.stream().mapToLong(loop -> loop.unknown).sum();
        long errors = all.stream().mapToLong(loop -> loop.rejected).sum() + unknown;
        List<String> remarks = errors == 0 ? List.of() : List.of(errors + " x failed operation");
        long meanIntervalMicros = Math.max(1, (long) (seconds * 1e6 * count / Math.max(1, micros.size())));
        LatencyHistogram latencies = LatencyHistogram.of(micros).corrected(meanIntervalMicros);
        return new Outcome(new LoadSample(micros.size(), errors, seconds, latencies, remarks), unknown);
    }

    /** Polls for cancellation, because Ctrl-C also stops the store, which then never responds. */
    private void await(CompletableFuture<?>[] all, Duration timeout) {
        long startNanos = System.nanoTime();
        CompletableFuture<?> allDone = CompletableFuture.allOf(all);
        while (!pollDone(allDone)) {
            cancellation.throwIfCancelled();
            if (System.nanoTime() - startNanos > timeout.toNanos()) {
                throw new UserError("The clients did not finish within " + timeout.toSeconds() + " s.");
            }
        }
    }

    private static boolean pollDone(CompletableFuture<?> allDone) {
        try {
            allDone.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException e) {
            throw new UserError("A client failed: " + e.getCause());
        } catch (TimeoutException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UserError("Interrupted.");
        }
    }

    /** One client's loop. It needs no lock, because each completion starts the next operation. */
    private static final class ClientLoop {
        private final Client client;
        private final long deadlineNanos;
        private final CompletableFuture<Void> finished = new CompletableFuture<>();
        private final List<Long> micros = new ArrayList<>();
        private long rejected;
        private long unknown;

        ClientLoop(Client client, long deadlineNanos) {
            this.client = client;
            this.deadlineNanos = deadlineNanos;
        }

        CompletableFuture<Void> start() {
            next();
            return finished;
        }

        private void next() {
            long startNanos = System.nanoTime();
            if (startNanos >= deadlineNanos) {
                finished.complete(null);
                return;
            }
            client.get().whenComplete((verdict, failure) -> {
                if (failure == null) {
                    count(verdict, startNanos);
                    next();
                } else {
                    finished.completeExceptionally(failure);
                }
            });
        }

        private void count(Verdict verdict, long startNanos) {
            switch (verdict) {
                case APPLIED -> micros.add((System.nanoTime() - startNanos) / 1_000);
                case REJECTED -> rejected++;
                case UNKNOWN -> unknown++;
            }
        }
    }
}
