package io.trivet.http.service;

import io.trivet.core.data.OperationId;
import io.trivet.core.data.WriteReply;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.EntityTags;
import io.vertx.core.http.HttpHeaders;

/**
 * The result of a write that was applied.
 *
 * @param worker the number of the worker that answered
 * @param replica the name of that worker
 */
public record WriteReceipt(OperationId id, int worker, String replica, WriteReply reply) {
    public boolean created() {
        return reply.kind() == WriteReply.Kind.CREATED;
    }

    /** Use this only if the request body was stored unchanged (RFC 9110, section 9.3.4). */
    public ApiResponse addHeadersWithEtag(ApiResponse response) {
        return reply.version() == 0
                ? addHeaders(response)
                : addHeaders(response).withHeader(HttpHeaders.ETAG, EntityTags.format(reply.etag()));
    }

    public ApiResponse addHeaders(ApiResponse response) {
        response.withHeader(ApiHeaders.OPERATION, id.toString())
                .withHeader(ApiHeaders.REPLICA, replica)
                .withHeader(ApiHeaders.FENCING_NUMBER, Long.toString(reply.fencingNumber()));
        return reply.version() == 0
                ? response
                : response.withHeader(ApiHeaders.VERSION, Long.toString(reply.version()));
    }
}
