package io.trivet.system.chaos;

/**
 * How hard a {@link CheckedLoad} presses its cluster.
 *
 * @param pauseMillis how long each client waits between two operations
 * @param bankPauseMillis lengthens the pauses of the bank's clients
 * @param longTimeoutMillis the longest time that a client waits for a paused node
 * @param shortTimeoutMillis the same, for the clients that change their node
 */
public record LoadPace(
        int clientsPerNode,
        long pauseMillis,
        long bankPauseMillis,
        long backupPauseMillis,
        int longTimeoutMillis,
        int shortTimeoutMillis) {
    public static final LoadPace FULL = new LoadPace(10, 0, 0, 1_000, 2_000, 600);

    /** Lets two cores serve two sites. Short timeouts would overload them, because each costs a TLS handshake. */
    public static final LoadPace GENTLE = new LoadPace(3, 400, 1_200, 5_000, 6_000, 3_000);
}
