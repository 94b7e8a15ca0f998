package io.trivet.client.impl.call;

import io.trivet.api.CausalSession;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** Describes what a call sends, and how to read its result. All attempts of the call have the same effect. */
public final class NodeRequest<T> {
    /** Says how long a healthy node may take. */
    public enum Kind {
        /** A small operation on one key, which normally takes milliseconds. */
        QUICK,
        /** A large value, list, batch, transaction or admin command, which may need most of the timeout. */
        SLOW,
        /** A question about the cluster that is cheap to repeat. It has no timeout parameter. */
        STATUS
    }

    private static final String SESSION = "trivet-session";

    final HttpMethod method;
    final String uri;
    final Kind kind;

    /** Decodes a successful response, and throws if the response is malformed. */
    final Function<NodeResponse, T> decoder;

    final Map<String, String> headers = new HashMap<>();
    public Buffer body;

    /** The key whose leader should get the request, or null for any node. */
    public String key;

    /** Like {@link #key}, for a request on several keys. Its response says nothing about a leader. */
    public String routingHint;

    /** The only address that may get the request, or null. */
    public String address;

    /** Whether an absent key is a result and not a failure. */
    public boolean allowsAbsentKey;

    /** Whether the node limits this slow request by itself, and accepts no timeout parameter. */
    public boolean limitedByNode;

    /** The duration of a long poll, or 0. */
    public long waitMillis;

    /** Whether the request may use the client's reserve, so that the client's own load cannot hold it up. */
    public boolean urgent;

    /** The longest pause between two attempts. */
    public long maxBackoffMillis = ResponseTimes.MAX_BACKOFF_MILLIS;

    public WriteCertainty certainty = WriteCertainty.ofRead();

    /** The problem that ended the call, or null. */
    public Problem failure;

    /** The time at which the attempt was sent that gave the result. */
    public long sentAt;

    /** Its result ends the call and closes the call's connections. Null if nobody can abort the call. */
    public Future<Problem> abortedBy;

    private CausalSession session;

    public NodeRequest(HttpMethod method, RequestUri uri, Kind kind, Function<NodeResponse, T> decoder) {
        this.method = method;
        this.uri = uri.toString();
        this.kind = kind;
        this.decoder = decoder;
    }

    /** Adds a header unless the option's value is null. */
    public void header(String name, String option, String value) {
        if (value != null) {
            headers.put(name, OptionsCheck.headerValue(option, value));
        }
    }

    /** Sends the session's present tokens, unless the session is null. */
    public void joinSession(CausalSession joined) {
        session = joined;
        if (joined != null) {
            headers.put(SESSION, joined.header());
        }
    }

    /** Gives the response's token to the session, and throws if the token is malformed. */
    void advanceSession(NodeResponse response) {
        if (session != null && response.headers().contains(SESSION)) {
            session.advance(headers.get(SESSION), response.require(SESSION));
        }
    }

    /** A long poll waits for a change, and a session for other sites. Their times say nothing about a node. */
    boolean measuresNode() {
        return kind == Kind.QUICK && waitMillis == 0 && session == null;
    }

    boolean isResult(NodeResponse response) {
        if (key != null && response.replica() == null) {
            return false;
        }
        return response.status() / 100 == 2
                || response.status() == 304 && waitMillis > 0
                || allowsAbsentKey && response.isKeyAbsent();
    }

    long bytes() {
        return (long) uri.length() + (body == null ? 0 : body.length());
    }

    RequestOptions head(long timeoutMillis, long waitLeftMillis) {
        RequestUri target = new RequestUri(uri);
        if (kind != Kind.STATUS && !limitedByNode) {
            target.with("timeout", timeoutMillis + "ms");
        }
        if (waitMillis > 0) {
            target.with("wait", waitLeftMillis + "ms");
        }
        RequestOptions head = new RequestOptions().setMethod(method).setURI(target.toString());
        headers.forEach(head::putHeader);
        return head;
    }
}
