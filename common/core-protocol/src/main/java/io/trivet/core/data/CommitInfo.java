package io.trivet.core.data;

/**
 * The facts that all keys of a committed transaction record in their histories (H8). They need cluster version 4.
 *
 * @param time the latest time that one of the keys has proposed
 * @param changedKeys leaves out the deletes of absent keys, because they add no version
 */
public record CommitInfo(long time, int changedKeys) {
    public static final long NO_TIME = 0;
    public static final CommitInfo NONE = new CommitInfo(NO_TIME, 0);

    public boolean isPresent() {
        return time != NO_TIME;
    }

    /** Writes nothing for {@link #NONE}, so the enclosing format must tell whether to read. */
    public void write(ByteWriter out) {
        if (isPresent()) {
            out.writeVarint(time);
            out.writeVarint(changedKeys);
        }
    }

    public static CommitInfo readIf(boolean present, ByteReader in) {
        CommitInfo info = present ? new CommitInfo(in.readVarint(), in.readVarint(Integer.MAX_VALUE)) : NONE;
        ByteReader.require(info.isPresent() == present, "redundant time of a commit");
        return info;
    }
}
