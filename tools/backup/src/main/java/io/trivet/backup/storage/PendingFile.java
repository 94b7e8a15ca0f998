package io.trivet.backup.storage;

import java.io.IOException;
import java.io.OutputStream;

/** A file that appears under its name only when it is complete. */
public abstract class PendingFile extends OutputStream {
    PendingFile() {}

    @Override
    public final void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    /** Stores the file durably under its name, and returns its size. */
    public abstract long commit() throws IOException;

    /** Discards the file unless it is committed. Another thread may call this method at any time. */
    @Override
    public abstract void close() throws IOException;
}
