package io.trivet.http.service;

import io.vertx.core.http.HttpHeaders;

/** The names of Trivet's custom HTTP headers. */
public final class ApiHeaders {
    public static final CharSequence OPERATION = HttpHeaders.createOptimized("Trivet-Operation");
    public static final CharSequence VERSION = HttpHeaders.createOptimized("Trivet-Version");
    public static final CharSequence FENCING_NUMBER = HttpHeaders.createOptimized("Trivet-Fencing-Number");
    public static final CharSequence CLOCK = HttpHeaders.createOptimized("Trivet-Clock");
    public static final CharSequence CONFLICTS = HttpHeaders.createOptimized("Trivet-Conflicts");
    public static final CharSequence SESSION = HttpHeaders.createOptimized("Trivet-Session");
    public static final CharSequence REPLICA = HttpHeaders.createOptimized("Trivet-Replica");
    public static final CharSequence REPLICAS = HttpHeaders.createOptimized("Trivet-Replicas");
    public static final CharSequence CONSISTENCY = HttpHeaders.createOptimized("Trivet-Consistency");
    public static final CharSequence MODIFIED_AT = HttpHeaders.createOptimized("Trivet-Modified-At");
    public static final CharSequence EXPIRES_AT = HttpHeaders.createOptimized("Trivet-Expires-At");
    public static final CharSequence NODE = HttpHeaders.createOptimized("Trivet-Node");
    public static final CharSequence SEEN = HttpHeaders.createOptimized("Trivet-Seen");
    public static final CharSequence IDEMPOTENCY_KEY = HttpHeaders.createOptimized("Idempotency-Key");

    private ApiHeaders() {}
}
