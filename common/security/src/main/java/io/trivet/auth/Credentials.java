package io.trivet.auth;

import java.time.Instant;

/** The proof of identity that a request carries. */
public sealed interface Credentials {
    record None() implements Credentials {}

    record BearerToken(String token) implements Credentials {
        @Override
        public String toString() {
            return "a bearer token";
        }
    }

    /** A client certificate that TLS has verified. Its connection may stay open after the certificate has expired. */
    record VerifiedCertificate(String commonName, Instant expires) implements Credentials {}
}
