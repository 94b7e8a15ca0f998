package io.trivet.system.check;

import io.trivet.fixture.TestRun;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Measures availability: every client must have a successful operation in every second.
 *
 * <p>A second counts only if the client's home node was up during that second and the previous one. Other seconds are
 * reported separately. Seconds in which the test's JVM stalled are excluded.
 *
 * <p>Times are in nanoseconds. This class is thread-safe.
 */
public final class ClientSeconds {
    private static final int MAX_LISTED = 12;
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final long origin;
    private final Map<String, Client> clients = new TreeMap<>();
    private final BitSet stalledSeconds = new BitSet();

    public ClientSeconds(long origin) {
        this.origin = origin;
    }

    private int second(long time) {
        return Math.toIntExact(Math.floorDiv(time - origin, SECOND));
    }

    private record Span(long from, long until) {
        boolean covers(long begin, long end) {
            return from <= begin && end <= until;
        }
    }

    private static final class Client {
        private final BitSet successes = new BitSet();
        private final Spans active = new Spans();
        private final Spans nodeUp = new Spans();
    }

    private static final class Spans {
        private final List<Span> ended = new ArrayList<>();
        private long since = Long.MAX_VALUE;

        void open(long now) {
            since = Math.min(since, now);
        }

        void close(long now) {
            if (since <= now) {
                ended.add(new Span(since, now));
            }
            since = Long.MAX_VALUE;
        }

        boolean cover(long begin, long end) {
            return since <= begin || ended.stream().anyMatch(span -> span.covers(begin, end));
        }
    }

    private Client client(String name) {
        return clients.computeIfAbsent(name, created -> new Client());
    }

    /** Marks the client as active and its home node as up. */
    public synchronized void started(String client, long now) {
        client(client).active.open(now);
        client(client).nodeUp.open(now);
    }

    public synchronized void nodeDown(String client, long now) {
        client(client).nodeUp.close(now);
    }

    public synchronized void stopped(String client, long now) {
        client(client).active.close(now);
        client(client).nodeUp.close(now);
    }

    public synchronized void succeeded(String client, long now) {
        client(client).successes.set(second(now));
    }

    public synchronized void stalled(long from, long until) {
        stalledSeconds.set(second(from), second(until) + 1);
    }

    /**
     * Totals in client-seconds.
     *
     * @param counted seconds that required a success
     * @param missed counted seconds without a success
     * @param excluded seconds in which the test stalled
     * @param nodeDown seconds in which the home node was down or had just returned
     * @param nodeDownMissed {@code nodeDown} seconds without a success
     */
    public record Summary(int counted, List<String> missed, int excluded, int nodeDown, int nodeDownMissed) {
        /** Without -Dlong, a test allows 10 missed seconds in 1,000, because a client may stall while nodes start. */
        public void assertAvailable() {
            if (counted == 0) {
                throw new GuaranteeViolation("Nothing was measured: %s.", this);
            }
            long tolerated = TestRun.LONG ? 0 : counted * 10L / 1_000;
            if (missed.size() > tolerated) {
                throw new GuaranteeViolation(
                        "Too many client-seconds without a success (%d allowed): %s.", tolerated, this);
            }
        }

        @Override
        public String toString() {
            return ("%,d client-seconds, %d without a success%s; %,d excluded because the test stalled;"
                            + " %,d more with the client's node down, %d of them without a success")
                    .formatted(
                            counted,
                            missed.size(),
                            missed.isEmpty() ? "" : " " + abbreviate(missed),
                            excluded,
                            nodeDown,
                            nodeDownMissed);
        }
    }

    private static String abbreviate(List<String> all) {
        return all.size() <= MAX_LISTED ? all.toString() : all.subList(0, MAX_LISTED) + " and more";
    }

    /** Covers the full seconds between the two times. */
    public synchronized Summary summarize(long since, long now) {
        int counted = 0;
        int excluded = 0;
        int nodeDown = 0;
        int nodeDownMissed = 0;
        List<String> missed = new ArrayList<>();
        for (int second = second(since) + 1; second < second(now); second++) {
            long begin = origin + second * SECOND;
            for (Map.Entry<String, Client> entry : clients.entrySet()) {
                Client client = entry.getValue();
                boolean success = client.successes.get(second);
                if (!client.active.cover(begin, begin + SECOND)) {
                    continue;
                }
                if (stalledSeconds.get(second)) {
                    excluded++;
                } else if (!client.nodeUp.cover(begin - SECOND, begin + SECOND)) {
                    nodeDown++;
                    nodeDownMissed += success ? 0 : 1;
                } else {
                    counted++;
                    if (!success) {
                        missed.add(entry.getKey() + " in second " + second);
                    }
                }
            }
        }
        return new Summary(counted, missed, excluded, nodeDown, nodeDownMissed);
    }
}
