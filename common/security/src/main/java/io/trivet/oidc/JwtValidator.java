package io.trivet.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.factories.DefaultJWSVerifierFactory;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.trivet.auth.AuthenticationException;
import io.trivet.auth.Identity;
import io.trivet.auth.OidcProvider;
import java.nio.charset.StandardCharsets;
import java.security.Key;
import java.text.ParseException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Checks the signature and the claims of a JSON Web Token. This is too slow for an event loop. */
record JwtValidator(OidcProvider settings) {
    static final String UNKNOWN_ISSUER =
            "The token's 'iss' claim is neither OIDC_ISSUER nor an issuer of OIDC_OTHER_PROVIDERS.";

    private static final long CLOCK_SKEW_MILLIS = 60_000;
    private static final int MAX_SUBJECT_CHARS = 255;
    private static final int MAX_NAME_CHARS = 64;

    /** These characters could hide or reorder other text. */
    private static final Pattern UNREADABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

    private static final String MALFORMED = "The token is not a well-formed, signed JSON Web Token.";

    /** With a symmetric algorithm, anyone could use the public key as the secret. */
    private static final Set<JWSAlgorithm> ALGORITHMS = Set.of(
            JWSAlgorithm.RS256,
            JWSAlgorithm.RS384,
            JWSAlgorithm.RS512,
            JWSAlgorithm.PS256,
            JWSAlgorithm.PS384,
            JWSAlgorithm.PS512,
            JWSAlgorithm.ES256,
            JWSAlgorithm.ES384,
            JWSAlgorithm.ES512);

    /** A provider signs other things with the same keys, such as logout notices. */
    private static final Set<String> TYPES = Set.of("jwt", "at+jwt", "application/at+jwt");

    /** Anyone can forge the result, so it may only select the validator. */
    static String unverifiedIssuer(String token) {
        try {
            return Objects.toString(SignedJWT.parse(token).getJWTClaimsSet().getIssuer(), "");
        } catch (ParseException | RuntimeException malformed) {
            throw new AuthenticationException(MALFORMED);
        }
    }

    /**
     * Returns empty if the token was not signed with one of these keys.
     *
     * @throws AuthenticationException if the token is invalid for another reason
     */
    Optional<OidcIdentity> validate(String token, JWKSet keys, long wallClockMillis) {
        try {
            SignedJWT jwt = SignedJWT.parse(token);
            require(isCanonical(token, jwt), MALFORMED);
            if (!isSignedWith(keys, jwt)) {
                return Optional.empty();
            }
            JWTClaimsSet claims = jwt.getJWTClaimsSet();
            checkPurpose(jwt.getHeader(), claims);
            return Optional.of(new OidcIdentity(person(claims), validUntil(claims, wallClockMillis)));
        } catch (AuthenticationException rejected) {
            throw rejected;
        } catch (ParseException | JOSEException | RuntimeException malformed) {
            // The library also throws unchecked exceptions for malformed input, and its messages quote that input.
            throw new AuthenticationException(MALFORMED);
        }
    }

    /** The library ignores stray characters. One token could then fill {@link VerifiedTokens} with its spellings. */
    private static boolean isCanonical(String token, SignedJWT jwt) {
        String signed = new String(jwt.getSigningInput(), StandardCharsets.UTF_8);
        return token.equals(signed + "." + Base64URL.encode(jwt.getSignature().decode()));
    }

    private static boolean isSignedWith(JWKSet keys, SignedJWT jwt) throws JOSEException {
        JWSHeader header = jwt.getHeader();
        require(ALGORITHMS.contains(header.getAlgorithm()), "The token's algorithm must be RSA or ECDSA.");
        List<Key> candidates =
                new JWSVerificationKeySelector<>(ALGORITHMS, new ImmutableJWKSet<>(keys)).selectJWSKeys(header, null);
        for (Key key : candidates) {
            if (jwt.verify(new DefaultJWSVerifierFactory().createJWSVerifier(header, key))) {
                return true;
            }
        }
        require(candidates.isEmpty() || header.getKeyID() == null, "The token's signature is wrong.");
        return false;
    }

    private void checkPurpose(JWSHeader header, JWTClaimsSet claims) {
        boolean knownType = header.getType() == null
                || TYPES.contains(header.getType().getType().toLowerCase(Locale.ROOT));
        require(knownType && claims.getClaim("events") == null, "The token is not an access token or an ID token.");
        require(settings.issuer().toString().equals(claims.getIssuer()), UNKNOWN_ISSUER);
        require(
                claims.getAudience().contains(settings.audience()),
                "The token's 'aud' claim does not contain '" + settings.audience() + "'.");
    }

    private static long validUntil(JWTClaimsSet claims, long now) {
        require(claims.getExpirationTime() != null, "The token has no 'exp' claim.");
        long validUntil = claims.getExpirationTime().getTime() + CLOCK_SKEW_MILLIS;
        require(now < validUntil, "The token has expired.");
        require(
                claims.getNotBeforeTime() == null || claims.getNotBeforeTime().getTime() <= now + CLOCK_SKEW_MILLIS,
                "The token is not valid yet.");
        return validUntil;
    }

    private Identity.Person person(JWTClaimsSet claims) {
        String subject = settings.qualify(subject(claims))
                .orElseThrow(() -> new AuthenticationException(
                        "The token's subject starts with a name and '::', which is reserved for other providers."));
        return new Identity.Person(
                subject,
                Optional.ofNullable(claims.getClaim("preferred_username"))
                        .map(String::valueOf)
                        .filter(name -> !name.isEmpty() && name.equals(readable(name)))
                        .flatMap(settings::qualify)
                        .orElse(readable(subject)),
                groups(claims));
    }

    /** Histories store a person's name with each version, and show it to others. */
    private static String readable(String name) {
        int[] start = name.codePoints().limit(MAX_NAME_CHARS).toArray();
        return UNREADABLE.matcher(new String(start, 0, start.length)).replaceAll("?");
    }

    private String subject(JWTClaimsSet claims) {
        String name = settings.subjectClaim();
        // Many providers let people enter any address.
        require(
                !name.equals("email") || "true".equals(String.valueOf(claims.getClaim("email_verified"))),
                "The token's 'email_verified' claim is not true.");
        if (find(claims.getClaims(), name).orElse("") instanceof String subject
                && !subject.isEmpty()
                && subject.length() <= MAX_SUBJECT_CHARS) {
            return subject;
        }
        throw new AuthenticationException(
                "The token's '" + name + "' claim must have 1 to " + MAX_SUBJECT_CHARS + " characters.");
    }

    private Set<String> groups(JWTClaimsSet claims) {
        Object claim = find(claims.getClaims(), settings.groupsClaim()).orElse(List.of());
        List<?> groups = claim instanceof List<?> list ? list : List.of(claim);
        return groups.stream()
                .filter(String.class::isInstance)
                .flatMap(group -> settings.qualify((String) group).stream())
                .collect(Collectors.toSet());
    }

    /** Tries the whole name before a nested claim, because some providers use URLs as names. */
    private static Optional<Object> find(Map<?, ?> claims, String name) {
        int dot = name.indexOf('.');
        if (!claims.containsKey(name) && dot > 0 && claims.get(name.substring(0, dot)) instanceof Map<?, ?> nested) {
            return find(nested, name.substring(dot + 1));
        }
        return Optional.ofNullable(claims.get(name));
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new AuthenticationException(message);
        }
    }
}
