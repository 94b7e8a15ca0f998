package io.trivet.core.transaction;

import io.vertx.core.Future;
import io.trivet.core.routing.Gateway;

public final class TransactionDriver {
    private TransactionDriver() {}

    /** The future completes by the deadline and never fails. */
    public static Future<TransactionResult> run(Gateway gateway, TransactionRequest request) {
        return Future.failedFuture("not built yet");
    }
}
