package io.trivet;

import io.vertx.core.impl.future.FutureBase;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Vert.x drops what a listener throws if its future has no context. This extension makes the test fail instead. JUnit
 * finds it by itself, for every test.
 */
public final class ListenerFailures implements BeforeEachCallback {
    @Override
    public void beforeEach(ExtensionContext context) {
        rethrowOnThisThread();
    }

    /** Throws an error, because Vert.x would drop an exception again. */
    public static void rethrowOnThisThread() {
        FutureBase.exceptionHandler(Thread.currentThread(), thrown -> {
            throw thrown instanceof Error error ? error : new AssertionError(thrown);
        });
    }
}
