package io.trivet.http.endpoint;

import io.trivet.core.data.Bytes;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.service.RequestFields;

/** Keys of the text face. A few have paths that mean something else there. */
final class TextKeys {
    private TextKeys() {}

    static Bytes of(String raw) {
        Bytes key = RequestFields.keyFromPath(raw);
        String text = key.text();
        if (text.equals("workers") || text.startsWith("worker/")) {
            throw new ProblemException(
                    ProblemType.MALFORMED_KEY,
                    "The key '" + text + "' cannot be used at /api/kv, where this path tells of workers: use"
                            + " /v1/kv/" + raw + " for it.");
        }
        return key;
    }
}
