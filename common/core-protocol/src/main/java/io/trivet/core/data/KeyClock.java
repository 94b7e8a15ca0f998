package io.trivet.core.data;

/**
 * The logical clock of a key.
 *
 * @param fencingNumber grows with each change in this cluster
 * @param shared the vector clock and the conflicting versions of a key that linked sites share, and otherwise empty.
 *     Only the package {@code core.sharing} reads these bytes.
 */
public record KeyClock(long fencingNumber, Bytes shared) {
    public static final KeyClock NONE = of(0);

    /** Returns the clock of a key that is not shared. */
    public static KeyClock of(long fencingNumber) {
        return new KeyClock(fencingNumber, Bytes.EMPTY);
    }
}
