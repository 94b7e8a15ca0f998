package io.trivet.http.server;

import io.trivet.audit.AuditLine;
import io.trivet.auth.Identity;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.OperationId;
import io.vertx.core.http.HttpMethod;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Collects the facts about one request, or one write of a batch or a transaction. It makes at most one line of the
 * audit log. It copies no URL, header or error message, because these may contain values or tokens.
 */
public final class RequestAudit {
    private static final String REFUSAL = "refusal";

    private final HttpAuditor auditor;
    private final String address;
    private final HttpMethod method;
    private Optional<Route> route = Optional.empty();
    private String variable = "";
    private String query = "";
    private Optional<Caller> caller = Optional.empty();
    private Optional<Bytes> key = Optional.empty();
    private String action = "";
    private Optional<OperationId> id = Optional.empty();
    private String leaseId = "";
    private String workers = "";
    private String users = "";
    private OptionalInt index = OptionalInt.empty();
    private volatile boolean changeBegun;
    private boolean recorded;

    RequestAudit(HttpAuditor auditor, String address, HttpMethod method) {
        this.auditor = auditor;
        this.address = address;
        this.method = method;
    }

    void setRoute(Route found, String rawVariable, String rawQuery) {
        route = Optional.of(found);
        variable = rawVariable;
        query = rawQuery;
    }

    void setCaller(Caller authenticated) {
        caller = Optional.of(authenticated);
    }

    /** Starts the audit of one operation of this batch or transaction. */
    public RequestAudit forOperation(int position) {
        RequestAudit operation = new RequestAudit(auditor, address, method);
        operation.route = route;
        operation.caller = caller;
        operation.index = OptionalInt.of(position);
        return operation;
    }

    public RequestAudit describeWrite(Bytes writtenKey, Action write, Optional<OperationId> clientId) {
        key = Optional.of(writtenKey);
        action = write.getClass().getSimpleName().toLowerCase(Locale.ROOT);
        id = clientId;
        leaseId = write instanceof Action.OnLock onLock ? onLock.leaseId().toString() : "";
        return this;
    }

    public void setIdempotencyKey(OperationId used) {
        id = Optional.of(used);
    }

    public void setUsers(List<String> names) {
        users = String.join(",", names);
    }

    public void setWorkers(List<String> names) {
        workers = String.join(",", names);
    }

    /** Call this before a change can take effect. Throws a {@link ProblemException} if the audit log has stopped. */
    public void beginChange() {
        changeBegun = true;
        auditor.track(this);
    }

    /** A batch or a transaction has no key and gets no line, because each of its writes has one. */
    public void succeed(int status) {
        if (key.isPresent()
                || route.filter(found -> found.kind() == Route.Kind.ADMIN).isPresent()) {
            record(changeEvent(), status, Optional.empty());
        }
    }

    public void fail(Throwable failure) {
        ProblemException problem = failure instanceof ProblemException known
                ? known
                : new ProblemException(ProblemType.INTERNAL_ERROR, "");
        int status = problem.type().status();
        boolean unverifiable = caller.isEmpty() && problem.type() == ProblemType.UNAVAILABLE;
        boolean reads = method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD);
        if (status == 401 || status == 403 || unverifiable) {
            record(REFUSAL, status, Optional.of(problem));
        } else if (route.isPresent() && !reads) {
            record(changeEvent(), status, Optional.of(problem));
        }
    }

    private String changeEvent() {
        return route.filter(Route::accessesKeys).isPresent() ? "write" : "admin";
    }

    /** Synchronized, because {@link HttpAuditor#stop} may run on another event loop. */
    private synchronized void record(String event, int status, Optional<ProblemException> problem) {
        if (recorded) {
            return;
        }
        recorded = true;
        auditor.forget(this);
        String path = route.map(found -> found.path().toString()).orElse("");
        Optional<String> subject = caller.flatMap(known -> known.identity().person())
                .map(Identity.Person::subject)
                .or(() -> problem.map(refusal -> refusal.toJson().getString(CallerVerifier.SUBJECT)));
        AuditLine line = auditor.log()
                .newLine(event)
                .with("user", caller.map(known -> known.user().name()).orElse(""))
                .with("auth", caller.map(known -> known.identity().method()).orElse(""))
                .with("subject", subject.orElse(""))
                .with("address", address)
                .with("method", method.name())
                .with("route", path)
                .with("action", action)
                .with("key", key.or(this::lastCheckedKey).map(Bytes::text).orElseGet(this::requestedKey))
                .with("lease_id", leaseId)
                .with("worker", path.contains("{id}") ? Route.decodeIfValid(variable) : workers)
                .with("users", users)
                .with("status", status)
                .with("problem", problem.map(known -> known.type().urn()).orElse(""))
                .with("idempotency_key", id.map(OperationId::toString).orElse(""));
        index.ifPresent(position -> line.with("index", position));
        write(line, problem.isPresent() && (!changeBegun || event.equals(REFUSAL)));
    }

    /** A rejected request needs no permission, so its line has a rate limit. */
    private void write(AuditLine line, boolean rejected) {
        if (caller.isEmpty()) {
            auditor.log().addAnonymous(line);
        } else if (rejected) {
            auditor.log().addRejected(caller.get().user().name(), line);
        } else {
            auditor.log().add(line);
        }
    }

    /** Checks stop at the first forbidden key or prefix. */
    private Optional<Bytes> lastCheckedKey() {
        return caller.flatMap(known -> known.checks().stream().reduce((first, second) -> second))
                .map(Caller.KeyCheck::key);
    }

    /** Finds the key of a request that did not reach its endpoint. */
    private String requestedKey() {
        return route.map(found -> found.keyNamedBy(variable, query)).orElse("");
    }
}
