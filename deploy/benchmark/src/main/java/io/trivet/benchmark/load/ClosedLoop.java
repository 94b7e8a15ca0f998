package io.trivet.benchmark.load;

import io.trivet.deploy.tools.Cancellation;
import io.trivet.deploy.tools.UserError;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Clients of which each does its next operation when its last one has ended. */
public record ClosedLoop(List<Client> clients, Cancellation cancellation) {
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(60);
    private static final long POLL_MILLIS = 50;

    /** An operation of one client; it never ends at once, and says what became of it. */
    public interface Client extends Supplier<CompletionStage<Verdict>> {}

    public enum Verdict {
        APPLIED,
        REJECTED,
        UNKNOWN
    }

    /** @param unknown operations that may or may not have been done; they are among the errors */
    public record Outcome(LoadSample sample, long unknown) {}

    public Outcome run(Duration duration) {
        long startNanos = System.nanoTime();
        List<ClientLoop> all = clients.stream()
                .map(client -> new ClientLoop(client, startNanos + duration.toNanos()))
                .toList();
        await(all.stream().map(ClientLoop::start).toArray(CompletableFuture<?>[]::new), duration.plus(GRACE_PERIOD));
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        List<Long> micros = all.stream().flatMap(loop -> loop.micros.stream()).toList();
        long unknown = all.stream().mapToLong(loop -> loop.unknown).sum();
        long errors = all.stream().mapToLong(loop -> loop.rejected).sum() + unknown;
        List<String> remarks = errors == 0 ? List.of() : List.of(errors + " x no success");
        long meanIntervalMicros = Math.max(1, (long) (seconds * 1e6 * clients.size() / Math.max(1, micros.size())));
        LatencyHistogram latencies = LatencyHistogram.of(micros).corrected(meanIntervalMicros);
        return new Outcome(new LoadSample(micros.size(), errors, seconds, latencies, remarks), unknown);
    }

    /** A store that is ended with all else answers no more, so nobody waits for it then. */
    private void await(CompletableFuture<?>[] all, Duration timeout) {
        long startNanos = System.nanoTime();
        CompletableFuture<?> allDone = CompletableFuture.allOf(all);
        while (!pollDone(allDone)) {
            cancellation.throwIfCancelled();
            if (System.nanoTime() - startNanos > timeout.toNanos()) {
                throw new UserError("Clients did not come to an end within " + timeout.toSeconds() + " s.");
            }
        }
    }

    private static boolean pollDone(CompletableFuture<?> allDone) {
        try {
            allDone.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException e) {
            throw new UserError("A client broke: " + e.getCause());
        } catch (TimeoutException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UserError("Interrupted.");
        }
    }

    /** Those of one client. One follows the other, and each end hands over to the next, whatever thread that is on. */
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
