package io.trivet.client;

import io.trivet.api.KeyEvent;
import io.trivet.api.NotDoneException;
import io.vertx.core.Handler;
import io.vertx.core.streams.ReadStream;
import org.jspecify.annotations.Nullable;

/**
 * The changes of the keys under a prefix. The watch resumes at another node until you close it.
 *
 * <p>The last event of a key always has its newest state. States in between may be skipped or repeated. Only after a
 * list or a reconnection can an older state follow a newer one; a {@link KeyView} prevents that too.
 *
 * <p>Handlers run on the context that started the watch. You can pause the stream for any time, because the client then
 * stops reading from the node.
 */
public interface KeyWatch extends ReadStream<KeyEvent> {
    /** Sets the handler for events. Events wait until a handler is set. */
    @Override
    KeyWatch handler(@Nullable Handler<KeyEvent> handler);

    /** Sets the handler for a failure that ends the watch, such as a {@link NotDoneException} for a revoked token. */
    @Override
    KeyWatch exceptionHandler(@Nullable Handler<Throwable> handler);

    /** Sets the handler that runs when the watch or its client is closed. */
    @Override
    KeyWatch endHandler(@Nullable Handler<@Nullable Void> handler);

    /** Ends the watch and drops waiting events. A watch that a verticle starts is closed with that verticle. */
    void close();
}
