package io.trivet.core.data;

/**
 * The origin of a write. Only a key's history stores it.
 *
 * @param transactionWrites the number of keys that the write's transaction writes, or 0 for a single write
 */
public record Author(String user, int transactionWrites) {
    public static final Author UNKNOWN = new Author("", 0);

    public void write(ByteWriter out) {
        out.writeString(user);
        out.writeVarint(transactionWrites);
    }

    public static Author read(ByteReader in) {
        return new Author(in.readString(), in.readVarint(Integer.MAX_VALUE));
    }
}
