package io.trivet.http.service;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.http.backend.Backend;
import io.trivet.http.backend.KeyListing;
import io.trivet.http.backend.NodeStatus;
import io.trivet.http.backend.UnavailableException;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.QueryParameters;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** What single workers store. Nobody else has looked whether any of it has expired, so that is done here. */
public final class WorkerStorageReader {
    private final Backend ports;
    private final ClusterLookup names;
    private final int pageBytes;

    /** @param pageBytes about how many make a page */
    WorkerStorageReader(Backend ports, ClusterLookup names, int pageBytes) {
        this.ports = ports;
        this.names = names;
        this.pageBytes = pageBytes;
    }

    /** The worker that the query names, or else this one. */
    public int worker(QueryParameters query) {
        return worker(query.get("worker"));
    }

    int worker(Optional<String> name) {
        return name.map(this::named)
                .orElseGet(() -> ports.cluster().self().node().number().orElseThrow(this::storesNothing));
    }

    public int named(String name) {
        ClusterLookup.requireMap(ports.cluster());
        return names.requireWorker(name);
    }

    private ProblemException storesNothing() {
        return ports.cluster().self().role() == NodeStatus.Role.WORKER
                ? new ProblemException(
                        ProblemType.UNAVAILABLE,
                        "This worker does not serve yet: /health/ready says why. Send it again after a while, or say"
                                + " which worker's store is meant: worker=w1, for example.")
                : new ProblemException(
                        ProblemType.MALFORMED_PARAMETER,
                        "This controller stores nothing. Say which worker's store is meant: worker=w1, for example.");
    }

    Future<Optional<Row>> row(int worker, Bytes key, long timeoutMillis) {
        return ports.storage()
                .row(worker, key, timeoutMillis)
                .map(row -> row.filter(stored -> !stored.state().isExpired(now())))
                .recover(WorkerStorageReader::toProblem);
    }

    /** @param next the token of the next page, if there is one */
    public record ResultPage(List<KeyListing.Item> items, Optional<String> next) {}

    /** One page of what a worker stores. It may hold less than asked for, or nothing, and yet not be the last. */
    public Future<ResultPage> page(int worker, ListParameters parameters, long timeoutMillis) {
        return ports.storage()
                .page(worker, parameters.after(), parameters.limit(), parameters.values(), timeoutMillis)
                .map(this::toResultPage)
                .recover(WorkerStorageReader::toProblem);
    }

    private ResultPage toResultPage(KeyListing.Page page) {
        long now = now();
        List<KeyListing.Item> items = ListParameters.truncate(pageBytes, page.items());
        List<KeyListing.Item> alive =
                items.stream().filter(item -> item.expiresAt() > now).toList();
        boolean more = page.more() || items.size() < page.items().size();
        Optional<String> next = more && !items.isEmpty()
                ? Optional.of(
                        ListParameters.encodeToken(items.get(items.size() - 1).key()))
                : Optional.empty();
        return new ResultPage(alive, next);
    }

    private long now() {
        return ports.wallClock().getAsLong();
    }

    /** What the port could not do is told the user; what it did wrong is left as it is. */
    static <T> Future<T> toProblem(Throwable failure) {
        return Future.failedFuture(
                failure instanceof UnavailableException why
                        ? new ProblemException(
                                ProblemType.UNAVAILABLE,
                                why.getMessage() + " Send it again after a while." + OutcomeMapper.SEE_CLUSTER)
                        : failure);
    }
}
