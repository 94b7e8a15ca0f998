package io.trivet.core.routing;

import io.trivet.core.data.OperationId;
import io.trivet.core.data.WriteReply;
import io.trivet.core.routing.OperationResult.Reason;
import java.util.Optional;

/**
 * Every decision of a gateway that exactly-once depends on. Tests override {@link #passesOn}, {@link #mayTakeNewId} and
 * {@link #isUnknown}, one at a time, and the simulation must then find what goes wrong. The others are pinned by unit
 * tests: {@code ExactlyOnceTest}, {@code DeadlineTest} and {@code ClientIdTest}.
 *
 * <p>A send is <em>open</em> as long as it may have been taken: it is unanswered, it was answered <em>unknown</em>, or
 * it was answered by a decline that was held back. One that was answered as not taken counts as if it had never been.
 */
public class GatewayRules {
    /** A marked send's decline is recorded in the row: no other send of the operation is applied after it. */
    public boolean marks(boolean clientId, boolean earlierOpen) {
        return clientId || earlierOpen;
    }

    /**
     * A decline of an unmarked send leaves no trace. While another send is open it must not be passed on: that one may
     * be applied after the client was told of the refusal.
     */
    public boolean passesOn(WriteReply reply, boolean marked, boolean othersOpen) {
        return !reply.isDecline() || marked || !othersOpen;
    }

    /** Only what has certainly not been applied may get another id. A client's id may have been used elsewhere. */
    public boolean mayTakeNewId(boolean read, boolean clientId, boolean othersOpen) {
        return read || !clientId && !othersOpen;
    }

    /** Whether an operation that nobody answered for may have happened. A read changes nothing, so it never has. */
    public boolean isUnknown(boolean read, boolean open) {
        return !read && open;
    }

    /** Rows forget an id when it is older than the horizon; half of it is left for sends that are under way. */
    public boolean maySendAgain(long idAge, GatewaySettings.Ids ids) {
        return idAge <= ids.retryWindowMillis();
    }

    /** A send that failed for any other reason may have arrived. */
    public boolean isNeverSent(Throwable failure) {
        return failure instanceof WorkerClient.NeverSentException;
    }

    /**
     * Why a client's id must be refused before anything is sent, if it must. Its age is by the wall clock: one client
     * whose own is fast moves the id clock, and must not make the ids of all others old.
     */
    public Optional<Reason> refusal(OperationId clientId, long idClock, long wallClock, GatewaySettings.Ids ids) {
        if (!clientId.isVersion7()) {
            return Optional.of(Reason.ID_NOT_VERSION_7);
        }
        if (clientId.timeMillis() > idClock + ids.maxClientLeadMillis()) {
            return Optional.of(Reason.ID_FROM_THE_FUTURE);
        }
        return maySendAgain(wallClock - clientId.timeMillis(), ids) ? Optional.empty() : Optional.of(Reason.ID_TOO_OLD);
    }
}
