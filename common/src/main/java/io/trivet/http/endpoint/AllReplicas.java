package io.trivet.http.endpoint;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.QueryParameters;
import io.trivet.http.service.ApiHeaders;
import io.trivet.http.service.KeyValueService;
import io.trivet.http.service.KeyValueService.WriteOptions;
import io.trivet.http.service.ReplicaAcknowledgement;
import io.trivet.http.service.WriteReceipt;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * {@code ?acks=all}: a write that is answered only when every replica has it, or the time is over. It was chosen either
 * way, so what is missing then is told in a field and is no error.
 */
public final class AllReplicas {
    private static final String ACKS = "acks";

    private final KeyValueService data;
    private final ReplicaAcknowledgement replication;

    public AllReplicas(KeyValueService data, ReplicaAcknowledgement replication) {
        this.data = data;
        this.replication = replication;
    }

    /** @param progress how far it has come, where that was asked */
    record Done(WriteReceipt written, Optional<ReplicaAcknowledgement.Acks> progress) {
        ApiResponse mark(ApiResponse response) {
            progress.ifPresent(known -> response.withHeader(ApiHeaders.REPLICAS, known.toString()));
            return written.addHeadersWithEtag(response);
        }
    }

    Future<Done> write(Bytes key, Operation.Action action, ApiRequest call) {
        boolean all = isAsked(call.query());
        WriteOptions terms = data.writeOptions(call);
        long begun = System.nanoTime();
        return data.write(key, action, terms).compose(written -> {
            if (!all) {
                return Future.succeededFuture(new Done(written, Optional.empty()));
            }
            long spent = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun);
            long left = Math.max(1, terms.timeoutMillis() - spent);
            return replication
                    .awaitAll(key, written.reply().etag(), left)
                    .map(progress -> new Done(written, Optional.of(progress)));
        });
    }

    private static boolean isAsked(QueryParameters query) {
        Optional<String> acks = query.get(ACKS);
        if (acks.isPresent() && !acks.get().equals("all")) {
            throw new ProblemException(
                    ProblemType.MALFORMED_PARAMETER, "'acks' can be 'all' only; without it a majority is waited for.");
        }
        return acks.isPresent();
    }
}
