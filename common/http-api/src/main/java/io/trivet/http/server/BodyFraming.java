package io.trivet.http.server;

import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpVersion;
import java.util.List;

/**
 * Describes how a request's body will arrive. Netty has already checked that Content-Length is a number and is not
 * combined with chunked encoding.
 *
 * @param length the number of bytes, or {@link #CHUNKED}
 * @param expectsContinue whether the client waits for "100 Continue" before it sends the body
 */
record BodyFraming(long length, boolean expectsContinue) {
    static final long CHUNKED = -1;

    private static final String CONTINUE = "100-continue";
    private static final CharSequence CONTENT_RANGE = HttpHeaders.createOptimized("Content-Range");

    static BodyFraming of(HttpVersion version, MultiMap headers) {
        String length = headers.get(HttpHeaders.CONTENT_LENGTH);
        boolean chunked = headers.contains(HttpHeaders.TRANSFER_ENCODING);
        // Expect must be ignored in HTTP/1.0 (RFC 9110, section 10.1.1).
        boolean expectsContinue = headers.contains(HttpHeaders.EXPECT) && version == HttpVersion.HTTP_1_1;
        return new BodyFraming(chunked ? CHUNKED : length == null ? 0 : Long.parseLong(length.trim()), expectsContinue);
    }

    boolean isEmpty() {
        return length == 0;
    }

    /** Rejects an unsupported or oversized body before any of it is read. */
    void check(MultiMap headers, int limit) {
        List<String> codings = headers.getAll(HttpHeaders.TRANSFER_ENCODING);
        if (length == CHUNKED && !(codings.size() == 1 && codings.get(0).strip().equalsIgnoreCase("chunked"))) {
            throw new ProblemException(ProblemType.MALFORMED_REQUEST, "Transfer-Encoding must be 'chunked'.");
        }
        if (expectsContinue && !headers.getAll(HttpHeaders.EXPECT).stream().allMatch(CONTINUE::equalsIgnoreCase)) {
            throw new ProblemException(ProblemType.UNKNOWN_EXPECTATION, "Expect must be '100-continue'.");
        }
        if (length > limit) {
            throw tooLarge(limit);
        }
        rejectPartialBody(headers);
        if (length == 0) {
            return;
        }
        for (String encoding : headers.getAll(HttpHeaders.CONTENT_ENCODING)) {
            if (!encoding.isBlank() && !encoding.strip().equalsIgnoreCase("identity")) {
                throw new ProblemException(
                                ProblemType.UNSUPPORTED_CONTENT_ENCODING,
                                "Content-Encoding is not supported. Nothing was changed."
                                        + " Send the body unencoded, or name its format in Content-Type instead.")
                        .withHeader(HttpHeaders.ACCEPT_ENCODING, "identity");
            }
        }
    }

    private static void rejectPartialBody(MultiMap headers) {
        if (headers.contains(CONTENT_RANGE)) {
            throw new ProblemException(
                    ProblemType.MALFORMED_HEADER,
                    "Partial writes are not supported. Nothing was changed."
                            + " Send the whole value without Content-Range.");
        }
    }

    static ProblemException tooLarge(int limit) {
        return limit == 0
                ? new ProblemException(
                        ProblemType.MALFORMED_CONTENT,
                        "This endpoint does not accept a request body. To store a value, use PUT.")
                : new ProblemException(
                        ProblemType.CONTENT_TOO_LARGE,
                        "The request body exceeds the limit of " + limit + " bytes. Nothing was changed.");
    }
}
