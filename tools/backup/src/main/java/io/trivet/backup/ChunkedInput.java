package io.trivet.backup;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Joins chunks of bytes into one stream. */
abstract class ChunkedInput extends InputStream {
    private ByteArrayInputStream chunk = new ByteArrayInputStream(new byte[0]);

    /** Returns an empty array at the end. */
    abstract byte[] nextChunk() throws IOException;

    @Override
    public final int read() throws IOException {
        return current().read();
    }

    @Override
    public final int read(byte[] target, int offset, int length) throws IOException {
        return length == 0 ? 0 : current().read(target, offset, length);
    }

    private ByteArrayInputStream current() throws IOException {
        if (chunk.available() == 0) {
            chunk = new ByteArrayInputStream(nextChunk());
        }
        return chunk;
    }
}
