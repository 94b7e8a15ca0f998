package io.trivet.http.transaction;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.WriteReply;
import io.trivet.core.transaction.TransactionOutcome.Decided;
import io.trivet.core.transaction.TransactionRequest;
import io.trivet.core.transaction.TransactionRequest.Item;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.RequestAudit;
import io.trivet.http.service.ResultJson;
import java.util.LinkedHashMap;
import java.util.Map;

/** Makes one line of the audit log for each key that a transaction writes. */
final class TransactionAudit {
    private final Map<Bytes, RequestAudit> writes = new LinkedHashMap<>();

    /** Throws a {@link ProblemException} if the audit log has stopped. */
    void begin(RequestAudit request, TransactionRequest transaction) {
        for (int i = 0; i < transaction.operations().size(); i++) {
            Item item = transaction.operations().get(i);
            if (!item.isRead()) {
                writes.put(
                        item.key(), request.forOperation(i).describeWrite(item.key(), item.action(), transaction.id()));
            }
        }
        writes.values().forEach(RequestAudit::beginChange);
    }

    void setId(OperationId id) {
        writes.values().forEach(write -> write.setIdempotencyKey(id));
    }

    void succeed(Decided committed) {
        writes.forEach((key, write) -> {
            WriteReply reply = committed.writes().get(key);
            if (reply == null) {
                write.succeed(200); // In a replay, the key may have forgotten its result.
            } else if (reply.isDecline()) {
                write.fail(new ProblemException(ProblemType.NO_SUCH_KEY, ""));
            } else {
                write.succeed(ResultJson.statusOf(reply));
            }
        });
    }

    void fail(Throwable failure) {
        writes.values().forEach(write -> write.fail(failure));
    }
}
