package io.trivet.http.service;

import io.trivet.core.data.Bytes;
import io.trivet.http.server.Percent;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.QueryParameters;
import io.trivet.http.server.StrictDecoding;

/** Keys as they come in requests: 1 to 1,024 bytes of UTF-8, anything else among them a slash or a zero byte. */
public final class RequestFields {
    public static final int MAX_KEY_BYTES = 1_024;

    private RequestFields() {}

    /** From the raw path, decoded once. */
    public static Bytes keyFromPath(String raw) {
        return RequestFields.key(Percent.percentDecode(raw)
                .orElseThrow(() -> malformedKey(
                        "A '%' in a path stands before two hexadecimal digits: write %25 for the sign itself.")));
    }

    /** From the query parameter {@code key}. */
    public static Bytes keyFromQuery(QueryParameters query) {
        return key(query.get("key").orElseThrow(() -> malformedKey("Say which key: ?key=...")));
    }

    public static Bytes key(String text) {
        return key(StrictDecoding.encodeUtf8(text)
                .orElseThrow(() -> malformedKey("The key holds half a surrogate pair.")));
    }

    private static Bytes key(byte[] bytes) {
        if (bytes.length == 0 || bytes.length > MAX_KEY_BYTES) {
            throw malformedKey("A key has 1 to " + MAX_KEY_BYTES + " bytes; this one has " + bytes.length + ".");
        }
        if (!StrictDecoding.isUtf8(bytes)) {
            throw malformedKey("A key is UTF-8; this one is not.");
        }
        return Bytes.of(bytes);
    }

    private static ProblemException malformedKey(String detail) {
        return new ProblemException(ProblemType.MALFORMED_KEY, detail);
    }
}
