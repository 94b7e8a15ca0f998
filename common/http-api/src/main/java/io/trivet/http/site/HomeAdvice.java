package io.trivet.http.site;

import io.trivet.core.data.Bytes;
import io.trivet.core.link.SiteRecords;
import io.trivet.core.sharing.ProposedPlan;
import io.trivet.core.sharing.SiteId;
import io.trivet.core.sharing.SiteOffer;
import io.trivet.core.sharing.SitePlan;
import io.trivet.http.backend.Backend;
import io.trivet.http.server.Caller;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.Route;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Tells a client where to send a write that this site has declined. The leader's answer does not name the home. */
public final class HomeAdvice {
    private final Supplier<Future<SiteOffer>> offer;

    public HomeAdvice(Backend backend) {
        SiteRecords records = SiteAccess.records(backend);
        this.offer = () -> records.offer().map(stored -> stored.value());
    }

    private HomeAdvice(Supplier<Future<SiteOffer>> offer) {
        this.offer = offer;
    }

    /** Returns advice that reads the plan at most once, however many writes of the batch are declined. */
    public HomeAdvice forOneBatch() {
        AtomicReference<Future<SiteOffer>> read = new AtomicReference<>();
        return new HomeAdvice(() -> read.updateAndGet(known -> known == null ? offer.get() : known));
    }

    public Route.Endpoint addTo(Route.Endpoint endpoint) {
        return request -> {
            // The callback must not keep the request's body in memory.
            Caller caller = request.caller();
            return endpoint.serve(request).recover(cause -> advise(cause, caller));
        };
    }

    /** Always fails, and leaves other failures unchanged. */
    public <T> Future<T> advise(Throwable cause, Caller caller) {
        return advise(
                cause,
                () -> caller.checks().stream()
                        .filter(check -> check.kind() == Caller.KeyCheck.Kind.WRITE)
                        .map(Caller.KeyCheck::key));
    }

    /** Gives the advice for one operation of a batch, whose other keys may have other homes. */
    public <T> Future<T> advise(Throwable cause, Bytes key) {
        return advise(cause, () -> Stream.of(key));
    }

    private <T> Future<T> advise(Throwable cause, Supplier<Stream<Bytes>> writtenKeys) {
        if (!ProblemException.hasType(cause, ProblemType.NOT_AT_HOME)) {
            return Future.failedFuture(cause);
        }
        ProblemException declined = (ProblemException) cause;
        return offer.get()
                .map(stored -> explain(declined, writtenKeys.get(), stored))
                .otherwise(declined)
                .compose(Future::failedFuture);
    }

    private static ProblemException explain(ProblemException declined, Stream<Bytes> keys, SiteOffer offer) {
        Optional<String> self = Optional.of(offer.proposal().self());
        return keys.flatMap(key -> offer.plan().prefixOf(key).stream())
                .filter(prefix -> !prefix.home().map(SiteId::name).equals(self))
                .min(Comparator.comparing(prefix -> prefix.home().isEmpty()))
                .map(prefix -> explain(declined, prefix, offer.proposal()))
                .orElse(declined);
    }

    private static ProblemException explain(ProblemException declined, SitePlan.Prefix prefix, ProposedPlan proposal) {
        String subject = "The shared prefix '" + prefix.start().text() + "'";
        if (prefix.home().isEmpty()) {
            return declined.as(
                    ProblemType.NEEDS_HOME,
                    subject + " has no home, so it allows no locks, increments, transactions, If-None-Match"
                            + " or values above 256 KiB, and no touch of a key with a large conflict."
                            + " Nothing was changed. Use a prefix with a home, or resolve the conflict.");
        }
        String home = prefix.home().get().name();
        List<String> urls = proposal.urls().getOrDefault(home, List.of());
        return declined.as(
                        ProblemType.NOT_AT_HOME,
                        subject + " can be written only at its home, the site " + home
                                + ". Nothing was changed. Send the request to "
                                + urls.stream().findFirst().orElse("that site") + ".")
                .withField("home", home)
                .withField("home_urls", new JsonArray(urls));
    }
}
