package io.trivet.http.service;

import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.vertx.core.http.HttpHeaders;
import java.util.regex.Pattern;

/** The type of a value, stored and handed out as it came. */
public final class MediaType {
    public static final String OCTET_STREAM = "application/octet-stream";
    public static final String TEXT_PLAIN = "text/plain";
    public static final String APPLICATION_JSON = "application/json";
    private static final int MAX_MEDIA_TYPE_CHARS = 255;

    private static final String TOKEN = "[!#$%&'*+.^_`|~0-9A-Za-z-]++";
    private static final String QUOTED = "\"(?:[\\t !#-\\[\\]-~]|\\\\[\\t -~])*+\"";
    /** RFC 9110, section 8.3.1, in ASCII. */
    private static final Pattern MEDIA_TYPE = Pattern.compile(
            TOKEN + "/" + TOKEN + "(?:[ \\t]*+;[ \\t]*+(?:" + TOKEN + "=(?:" + TOKEN + "|" + QUOTED + "))?+)*+");

    private MediaType() {}

    public static String mediaType(ApiRequest call) {
        String header = call.header(HttpHeaders.CONTENT_TYPE).map(String::strip).orElse("");
        return header.isEmpty() ? OCTET_STREAM : mediaType(header);
    }

    public static String mediaType(String text) {
        if (text.length() > MAX_MEDIA_TYPE_CHARS || !MEDIA_TYPE.matcher(text).matches()) {
            throw new ProblemException(
                    ProblemType.MALFORMED_HEADER,
                    "A content type is a media type of at most " + MAX_MEDIA_TYPE_CHARS
                            + " characters, such as text/plain.");
        }
        return text;
    }
}
