package io.trivet.deploy.walk;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Whether every client had a success in every second of the clock. Clients are careful: one whose port does not answer
 * goes to another. What is asked for all the same is only that a client has a success while its own port is there, and
 * was so during the second before; how the others fared is told beside it. A second in which this process itself was
 * kept waiting is void. Times are in nanoseconds; safe for many threads.
 */
final class ClientSeconds {
    private static final int MAX_LISTED = 12;
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final long origin;
    private final Map<String, Client> clients = new TreeMap<>();
    private final BitSet stalledSeconds = new BitSet();

    ClientSeconds(long origin) {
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

    /** When a client was at work, and when its port was there as well. */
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

    // ---------------------------------------------------------------- told

    /** It is at work from now on, and its port is there. */
    synchronized void started(String client, long now) {
        client(client).active.open(now);
        client(client).nodeUp.open(now);
    }

    /** Its port may be gone from now on, and it goes to others. */
    synchronized void nodeDown(String client, long now) {
        client(client).nodeUp.close(now);
    }

    synchronized void stopped(String client, long now) {
        client(client).active.close(now);
        client(client).nodeUp.close(now);
    }

    synchronized void succeeded(String client, long now) {
        client(client).successes.set(second(now));
    }

    synchronized void stalled(long from, long until) {
        stalledSeconds.set(second(from), second(until) + 1);
    }

    // ---------------------------------------------------------------- sums

    /**
     * @param counted client-seconds in which there had to be a success
     * @param missed those of them that had none
     * @param excluded client-seconds that do not count
     * @param nodeDown client-seconds of those whose port was gone or had just come
     * @param nodeDownMissed those of them without a success
     */
    record Summary(int counted, List<String> missed, int excluded, int nodeDown, int nodeDownMissed) {
        /** None may be without, unless the walk was told to tolerate some, on a machine too small for its processes. */
        void assertAvailable() {
            if (counted == 0) {
                throw new GuaranteeViolation("Nothing was measured: %s.", this);
            }
            long tolerated = counted * (long) Integer.getInteger("walk.tolerate", 0) / 1_000;
            if (missed.size() > tolerated) {
                throw new GuaranteeViolation(
                        "Expected a success of every client in every second, but for %d: %s.", tolerated, this);
            }
        }

        @Override
        public String toString() {
            return ("%,d client-seconds, %d without a success%s; %,d void;"
                            + " %,d more with the port away, %d of them without")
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

    /** Of the seconds that began after the first time and ended before the second one. */
    synchronized Summary summarize(long since, long now) {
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
