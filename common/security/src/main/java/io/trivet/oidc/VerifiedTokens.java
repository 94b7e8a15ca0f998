package io.trivet.oidc;

import com.nimbusds.jose.jwk.JWKSet;
import io.trivet.core.data.Bytes;
import io.trivet.core.limit.Limit;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Remembers valid tokens by their hash, and drops the least recently used. Forged tokens never get in. */
final class VerifiedTokens {
    static final int MAX_TOKENS = 8_192;

    private static final int BYTES_PER_TOKEN = 1_024;
    private static final int BYTES_PER_GROUP = 64;

    private final Map<Bytes, OidcIdentity> identities = new LinkedHashMap<>(16, 0.75f, true);
    private final Limit bytes;
    private JWKSet verifiedWith = new JWKSet();

    VerifiedTokens(LimitRegistry limits) {
        this.bytes = limits.open(LimitName.OIDC_TOKENS, MAX_TOKENS * BYTES_PER_TOKEN);
    }

    synchronized Optional<OidcIdentity> find(Bytes hash, JWKSet keys, long wallClockMillis) {
        forgetUnlessVerifiedWith(keys);
        return Optional.ofNullable(identities.get(hash)).filter(identity -> wallClockMillis < identity.validUntil());
    }

    synchronized void add(Bytes hash, JWKSet keys, OidcIdentity identity) {
        forgetUnlessVerifiedWith(keys);
        if (identities.putIfAbsent(hash, identity) == null) {
            bytes.add(sizeOf(identity));
        }
        Iterator<OidcIdentity> oldest = identities.values().iterator();
        while (!bytes.hasRoom(0)) {
            bytes.refuse();
            bytes.release(sizeOf(oldest.next()));
            oldest.remove();
        }
    }

    /** A token must stop working when the provider withdraws its key. */
    private void forgetUnlessVerifiedWith(JWKSet keys) {
        if (keys != verifiedWith) {
            verifiedWith = keys;
            identities.clear();
            bytes.set(0);
        }
    }

    private static int sizeOf(OidcIdentity identity) {
        return BYTES_PER_TOKEN
                + identity.person().groups().stream()
                        .mapToInt(group -> BYTES_PER_GROUP + 2 * group.length())
                        .sum();
    }
}
