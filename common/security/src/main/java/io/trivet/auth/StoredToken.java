package io.trivet.auth;

import io.trivet.core.data.Bytes;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;

/** The hash and the expiry of a token. Tokens are long and random, so the hash needs neither salt nor stretching. */
public record StoredToken(Bytes sha256, Instant expires) {
    private static final int ID_BYTES = 4;

    /** Lets secret scanners recognize a leaked token. */
    private static final String TOKEN_PREFIX = "trivet_";

    private static final int TOKEN_BYTES = 32;

    /** Returns a new token for a user. Store only its hash. */
    public static String randomToken() {
        byte[] random = new byte[TOKEN_BYTES];
        new SecureRandom().nextBytes(random);
        return TOKEN_PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(random);
    }

    public static StoredToken of(String token, Instant expires) {
        return new StoredToken(hash(token), expires);
    }

    public static Bytes hash(String token) {
        try {
            return Bytes.of(MessageDigest.getInstance("SHA-256").digest(token.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java runtime has SHA-256", impossible);
        }
    }

    /** The start of the hash, which names the token without revealing it. */
    public String id() {
        return HexFormat.of().formatHex(sha256.array(), 0, ID_BYTES);
    }
}
