package io.trivet.http.service;

import io.trivet.core.data.OperationId;
import io.trivet.core.data.WriteReply;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.EntityTags;
import io.vertx.core.http.HttpHeaders;

/**
 * A write that was made.
 *
 * @param worker that answered for it, by number
 * @param replica the same worker's name
 */
public record WriteReceipt(OperationId id, int worker, String replica, WriteReply reply) {
    public boolean created() {
        return reply.kind() == WriteReply.Kind.CREATED;
    }

    /** With the ETag of what was stored: for faces that store content as it comes (RFC 9110, section 9.3.4). */
    public ApiResponse addHeadersWithEtag(ApiResponse response) {
        return reply.version() == 0
                ? addHeaders(response)
                : addHeaders(response).withHeader(HttpHeaders.ETAG, EntityTags.format(reply.etag()));
    }

    /** Tells in header fields what was done. */
    public ApiResponse addHeaders(ApiResponse response) {
        response.withHeader(ApiHeaders.OPERATION, id.toString()).withHeader(ApiHeaders.REPLICA, replica);
        return reply.version() == 0
                ? response
                : response.withHeader(ApiHeaders.VERSION, Long.toString(reply.version()));
    }
}
