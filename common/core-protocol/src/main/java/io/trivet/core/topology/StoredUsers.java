package io.trivet.core.topology;

import io.trivet.core.data.Bytes;

/**
 * The users in the cluster map. Only the package {@code auth} interprets their JSON.
 *
 * @param version the version of the map that last changed them
 */
public record StoredUsers(long version, Bytes json) {
    public static final StoredUsers NONE = new StoredUsers(0, Bytes.EMPTY);

    /** Every change of the map stores the users again. */
    public static final int MAX_BYTES = 256 << 10;
}
