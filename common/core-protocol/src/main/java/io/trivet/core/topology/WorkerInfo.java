package io.trivet.core.topology;

import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * A worker's entry in the cluster map.
 *
 * <p>The map does not say whether a worker is up. Health changes too often, and safety must not depend on it.
 *
 * @param number assigned by the map and never reused
 * @param identity created with the worker's database. A worker whose database was lost or restored must join as a new
 *     worker.
 * @param incarnation the highest start count that the worker has reported
 * @param commitCount the highest commit count that the worker has reported. A database with a lower count was
 *     restored from a backup.
 */
public record WorkerInfo(
        int number,
        UUID identity,
        String name,
        long incarnation,
        long commitCount,
        State state,
        String address,
        String zone) {

    /** The administrative state, which is independent of health. */
    public enum State {
        /** The worker may receive replicas. */
        ACTIVE,
        /** The worker keeps serving while its replicas move elsewhere. */
        DRAINING,
        /** The worker has left permanently. Its entry stays so that its database is recognized if it returns. */
        REMOVED
    }

    /** The zone of a node that was given none. */
    public static final String DEFAULT_ZONE = "default";

    /** The maximum length of a name, address or zone in UTF-8. */
    public static final int MAX_TEXT_BYTES = 255;

    public WorkerInfo {
        if (number < 0 || number > WorkerSet.MAX_NUMBER || WorkerSet.isController(number)) {
            throw new IllegalArgumentException("invalid worker number: " + number);
        }
        if (incarnation < 0 || commitCount < 0) {
            throw new IllegalArgumentException(
                    "negative incarnation or commit count: " + incarnation + ", " + commitCount);
        }
        requireText(name);
        requireText(address);
        requireText(zone);
    }

    public WorkerInfo withState(State newState) {
        return new WorkerInfo(number, identity, name, incarnation, commitCount, newState, address, zone);
    }

    /** Records the counters that the worker has reported. Neither counter ever decreases. */
    public WorkerInfo withLineage(long seenIncarnation, long seenCommitCount) {
        long newest = Math.max(incarnation, seenIncarnation);
        return new WorkerInfo(
                number, identity, name, newest, Math.max(commitCount, seenCommitCount), state, address, zone);
    }

    private static void requireText(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > MAX_TEXT_BYTES) {
            throw new IllegalArgumentException(
                    "name, address or zone is longer than " + MAX_TEXT_BYTES + " bytes: " + text);
        }
        if (!text.equals(new String(bytes, StandardCharsets.UTF_8))) {
            throw new IllegalArgumentException("name, address or zone is not valid Unicode: " + text);
        }
    }
}
