package io.trivet.benchmark.load;

/**
 * When which client is to send, however long its last answer takes: all in turn, at equal distances.
 *
 * @param startNanos in nanoseconds
 * @param perSecond of all clients together
 */
record Timetable(long startNanos, double perSecond, int clients) {
    private static final double NANOS_PER_SECOND = 1e9;

    long dueNanos(int client, long sequence) {
        return startNanos + (long) ((sequence * clients + client) * NANOS_PER_SECOND / perSecond);
    }
}
