package io.trivet.client;

import io.trivet.api.NotDoneException;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;

/** The response to {@code GET /v1/backup}. The node sends its frames only as fast as you read. */
public interface BackupDownload extends AutoCloseable {
    /**
     * Returns the next bytes, or an empty buffer at the end. Wait for the result before you read again. The future
     * fails with a {@link NotDoneException} if the connection breaks, or if the node is silent for 10 s.
     */
    Future<Buffer> read();

    /** Closes the connection. Call this method also after the end. */
    @Override
    void close();
}
