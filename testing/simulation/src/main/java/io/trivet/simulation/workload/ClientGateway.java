package io.trivet.simulation.workload;

import io.trivet.core.listing.ListingTransport;
import io.trivet.core.routing.Gateway;
import io.trivet.core.routing.GatewayRequest;
import io.trivet.core.routing.GatewayResult;
import io.trivet.core.transaction.TransactionDriver;
import io.trivet.core.transaction.TransactionOutcome;
import io.trivet.core.transaction.TransactionRequest;
import io.trivet.fixture.SimScheduler;
import io.vertx.core.Future;
import io.vertx.core.Promise;

/** A gateway that the simulated clients call. Only tasks of {@link #time} may use its parts. */
public interface ClientGateway {
    SimScheduler time();

    Gateway gateway();

    ListingTransport listingTransport();

    /** Drops all operations in flight without answering their clients. */
    void restart();

    default Future<GatewayResult> submit(GatewayRequest submission) {
        Promise<GatewayResult> result = Promise.promise();
        Gateway current = gateway();
        time().deliver(() -> current.submit(submission).onComplete(result));
        return result.future();
    }

    default Future<TransactionOutcome> submit(TransactionRequest transaction) {
        Promise<TransactionOutcome> result = Promise.promise();
        Gateway current = gateway();
        time().deliver(() -> TransactionDriver.run(current, transaction).onComplete(result));
        return result.future();
    }
}
