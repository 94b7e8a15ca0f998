package io.trivet.core.link;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.Row;
import io.trivet.core.data.WriteReply;
import io.trivet.core.routing.GatewayRequest;
import io.trivet.core.routing.GatewayResult;
import io.trivet.core.sharing.PulledRow;
import io.trivet.core.sharing.SiteCodec;
import io.trivet.core.sharing.SiteId;
import io.trivet.core.sharing.SiteOffer;
import io.trivet.core.sharing.SitePlan;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Function;

/**
 * The keys in which a site keeps its plan, its round counter and the progress of its links. They are ordinary
 * linearizable keys, so any node can continue the work of another.
 */
public record SiteRecords(Function<GatewayRequest, Future<GatewayResult>> gateway) {
    public static final Bytes ROUND = SitePlan.reservedKey("round");

    private static final Bytes OFFER = SitePlan.reservedKey("plan");
    private static final Bytes REPORT = SitePlan.reservedKey("report");
    private static final Bytes RESTORED = SitePlan.reservedKey("restored");

    /** A real site accepts no pull with larger cursors. */
    private static final int MAX_PROGRESS_BYTES = 2 << 20;

    /** A record, and the condition that holds until somebody changes it. */
    public record Stored<T>(T value, Precondition unchanged) {}

    public Future<Stored<SiteOffer>> offer() {
        return read(OFFER, SiteOffer::decode, SiteOffer.NONE);
    }

    /** The condition keeps a plan from taking effect after the operator has withdrawn its proposal. */
    public Future<Void> storeOffer(SiteOffer offer, Precondition unchanged) {
        return replace(OFFER, offer.encode(), unchanged);
    }

    /** Returns the highest version of the plan in any backup that was restored here, or empty without a restore. */
    public Future<Stored<Optional<Integer>>> restoredVersion() {
        return read(RESTORED, bytes -> Optional.of(Integer.parseInt(bytes.text())), Optional.empty());
    }

    public Future<Void> raiseRestoredVersion(int version) {
        return restoredVersion()
                .compose(stored -> stored.value.orElse(-1) >= version
                        ? Future.succeededFuture()
                        : replace(RESTORED, Bytes.utf8(Integer.toString(version)), stored.unchanged));
    }

    public Future<SiteReport> report() {
        return read(REPORT, bytes -> SiteCodec.decode(bytes, LinkCodec.REPORT), SiteReport.NONE)
                .map(Stored::value);
    }

    public Future<Void> storeReport(SiteReport report) {
        return replace(REPORT, SiteCodec.encode(report, LinkCodec.REPORT), Precondition.NONE);
    }

    /** Returns the number of the last round that has begun. */
    Future<Long> currentRound() {
        return read(ROUND, bytes -> Long.parseLong(bytes.text()), 0L).map(Stored::value);
    }

    Future<Long> beginRound() {
        return write(GatewayRequest.of(ROUND, new Operation.Action.Increment(1)))
                .map(WriteReply::counter);
    }

    Future<Stored<LinkProgress>> progress(SiteId source, SiteId self) {
        return read(linkKey(source, self), bytes -> SiteCodec.decode(bytes, LinkCodec.PROGRESS), LinkProgress.NONE);
    }

    /** Fails if another node has stored its progress meanwhile. The round could otherwise fall. */
    Future<Void> storeProgress(SiteId source, SiteId self, LinkProgress progress, Precondition unchanged) {
        Bytes encoded = SiteCodec.encode(progress, LinkCodec.PROGRESS);
        return encoded.length() > MAX_PROGRESS_BYTES
                ? Future.failedFuture(new LinkException("the cursors of the site " + source + " are too large"))
                : replace(linkKey(source, self), encoded, unchanged);
    }

    /** A site that joins again must not trust the progress of its earlier life (rule rejoin-as-new-site). */
    public static Bytes linkKey(SiteId source, SiteId self) {
        return SitePlan.reservedKey("link/" + source + "/" + self);
    }

    /** Fails unless the row is now part of the key's state. */
    Future<Void> merge(Bytes key, PulledRow row) {
        return write(GatewayRequest.of(key, row.toAction())).mapEmpty();
    }

    private <T> Future<Stored<T>> read(Bytes key, Function<Bytes, T> decode, T absent) {
        return gateway.apply(GatewayRequest.of(key, new Operation.Action.Get())).map(result -> {
            if (!(result instanceof GatewayResult.Found found)) {
                throw LinkException.UNAVAILABLE;
            }
            return found.row()
                    .map(Row::state)
                    .map(state -> new Stored<>(
                            decode.apply(((KeyState.Content.Value) state.content()).bytes()),
                            Precondition.ifMatch(state.etag())))
                    .orElse(new Stored<>(absent, Precondition.ifAbsent()));
        });
    }

    private Future<Void> replace(Bytes key, Bytes value, Precondition unchanged) {
        Operation.Action put = new Operation.Action.Put(value, "", Operation.Action.NO_TTL);
        return write(GatewayRequest.of(key, put).withCondition(unchanged)).mapEmpty();
    }

    private Future<WriteReply> write(GatewayRequest request) {
        return gateway.apply(request).map(result -> {
            if (result instanceof GatewayResult.NotApplied refusal
                    && refusal.reason() == GatewayResult.Reason.DISK_FULL) {
                throw new LinkException("the disks of this site are full. Delete keys here, or enlarge the disks.");
            }
            if (!(result instanceof GatewayResult.Done done)) {
                throw LinkException.UNAVAILABLE;
            }
            if (done.reply().kind() == WriteReply.Kind.LIMIT_EXCEEDED) {
                throw new LinkException(
                        "the conflict of the key '" + request.key().text() + "' is too large. Replace the key.");
            }
            LinkException.require(!done.reply().isDecline(), "another round or plan has overtaken this one");
            return done.reply();
        });
    }
}
