package io.trivet.http.site;

import io.trivet.core.Scheduler;
import io.trivet.core.link.CausalRequest;
import io.trivet.core.link.LinkException;
import io.trivet.core.link.LinkSettings;
import io.trivet.core.link.SiteRecords;
import io.trivet.core.routing.GatewayRequest;
import io.trivet.core.routing.GatewayResult;
import io.trivet.core.sharing.SiteId;
import io.trivet.core.sharing.SitePlan;
import io.trivet.http.backend.Backend;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.Route;
import io.trivet.http.service.ApiHeaders;
import io.trivet.http.service.KeyValueService;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs a request with the header {@code Trivet-Session} as a {@link CausalRequest}, and returns the next token. */
public final class CausalSessions {
    private static final String NEW = "new";
    private static final int MAX_TOKENS = 16;
    private static final Pattern TOKEN = Pattern.compile(" *([a-z0-9-]{1,32})\\.([0-9]{1,4}):([0-9]{1,18}) *");

    private final Backend backend;
    private final Scheduler scheduler;

    public CausalSessions(Backend backend, Scheduler scheduler) {
        this.backend = backend;
        this.scheduler = scheduler;
    }

    /** @param create makes an endpoint that runs one operation for each request */
    public Route.Endpoint allowIn(KeyValueService service, Function<KeyValueService, Route.Endpoint> create) {
        Route.Endpoint plain = create.apply(service);
        return request -> {
            Optional<String> consistency = request.query().get("consistency");
            if (!request.headers().contains(ApiHeaders.SESSION) && !consistency.equals(Optional.of("causal"))) {
                return plain.serve(request);
            }
            if (consistency.equals(Optional.of("local"))) {
                throw malformed("cannot be combined with consistency=local");
            }
            Turn turn = new Turn(
                    parse(request.listHeader(ApiHeaders.SESSION).orElse(NEW)),
                    operation -> service.calls().submit(request.caller(), operation));
            return create.apply(service.through(turn)).serve(request).transform(turn::addToken);
        };
    }

    /** Ignoring the header would silently break the session's guarantee. */
    public static Route.Endpoint refuseIn(Route.Endpoint endpoint) {
        return request -> {
            if (request.headers().contains(ApiHeaders.SESSION)) {
                throw malformed("works only for single keys at /v1/kv/{key}");
            }
            return endpoint.serve(request);
        };
    }

    static List<CausalRequest.Token> parse(String header) {
        List<CausalRequest.Token> tokens = new ArrayList<>();
        for (String text : header.equals(NEW) ? new String[0] : header.split(",", MAX_TOKENS)) {
            Matcher token = TOKEN.matcher(text);
            if (!token.matches()) {
                throw malformed("must be 'new', or up to " + MAX_TOKENS + " tokens from earlier responses");
            }
            tokens.add(new CausalRequest.Token(
                    new SiteId(token.group(1), Integer.parseInt(token.group(2))), Long.parseLong(token.group(3))));
        }
        return tokens;
    }

    static String format(CausalRequest.Token token) {
        return token.site() + ":" + token.round();
    }

    private static ProblemException malformed(String rule) {
        return new ProblemException(ProblemType.MALFORMED_HEADER, "The header Trivet-Session " + rule + ".");
    }

    /** One request of a session. */
    private final class Turn implements Backend.Operations {
        private final List<CausalRequest.Token> past;
        private final Backend.Operations queued;
        private Optional<String> next = Optional.empty();
        private long deadline;

        Turn(List<CausalRequest.Token> past, Backend.Operations queued) {
            this.queued = queued;
            this.past = past;
        }

        @Override
        public Future<GatewayResult> submit(GatewayRequest operation) {
            deadline = scheduler.nowMillis() + operation.timeoutMillis();
            return new SiteRecords(this::send)
                    .offer()
                    .compose(stored -> run(operation, stored.value().plan()))
                    .recover(cause -> cause instanceof LinkException && cause != LinkException.UNAVAILABLE
                            ? Future.failedFuture(new ProblemException(
                                    ProblemType.SITE_BEHIND,
                                    "The session cannot go on here, because " + cause.getMessage()
                                            + ". Nothing was changed. Retry, or use the session's previous site."
                                            + " If that site is gone, start a new session."))
                            : SiteAccess.unavailable(cause));
        }

        private Future<GatewayResult> run(GatewayRequest operation, SitePlan plan) {
            Optional<SiteId> self = plan.siteOf(SiteAccess.local(backend).cluster());
            if (self.isEmpty()) {
                return past.isEmpty()
                        ? send(operation)
                        : Future.failedFuture(new LinkException("this cluster is not linked"));
            }
            // The other half of the time is left for the operation itself.
            long waitMillis = operation.timeoutMillis() / 2;
            return new CausalRequest(this::send, scheduler, plan, self.get(), LinkSettings.DEFAULTS, waitMillis)
                    .run(operation, past)
                    .map(result -> {
                        next = result.token().map(CausalSessions::format);
                        return result.result();
                    });
        }

        private Future<GatewayResult> send(GatewayRequest operation) {
            long millisLeft = deadline - scheduler.nowMillis();
            return millisLeft > 0
                    ? queued.submit(operation.withTimeoutMillis(millisLeft))
                    : Future.failedFuture(LinkException.UNAVAILABLE);
        }

        /** A missing key or a failed condition also tells the session something. */
        Future<ApiResponse> addToken(AsyncResult<ApiResponse> result) {
            if (result.succeeded()) {
                next.ifPresent(token -> result.result().withHeader(ApiHeaders.SESSION, token));
                return Future.succeededFuture(result.result());
            }
            return Future.failedFuture(
                    next.isPresent() && result.cause() instanceof ProblemException problem
                            ? problem.withHeader(ApiHeaders.SESSION, next.get())
                            : result.cause());
        }
    }
}
