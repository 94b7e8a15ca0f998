package io.trivet.core.data;

/**
 * The earlier versions of a key, as its row stores them. It takes no bytes while it is {@link #NONE}.
 *
 * @param bytes only the package {@code core.history} reads them
 * @param dueAt the wall-clock time at which a sweep should drop the oldest version
 */
public record StoredHistory(Bytes bytes, long dueAt) {
    public static final StoredHistory NONE = new StoredHistory(Bytes.EMPTY, KeyState.NEVER);

    public boolean isEmpty() {
        return bytes.isEmpty();
    }

    public int encodedBytes() {
        ByteWriter out = new ByteWriter();
        write(out);
        return isEmpty() ? 0 : out.length();
    }

    public void write(ByteWriter out) {
        out.writeBytes(bytes);
        out.writeExpiry(dueAt);
    }

    public static StoredHistory read(ByteReader in) {
        StoredHistory history = new StoredHistory(in.readBytes(), in.readExpiry());
        ByteReader.require(!history.isEmpty(), "redundant history");
        return history;
    }
}
