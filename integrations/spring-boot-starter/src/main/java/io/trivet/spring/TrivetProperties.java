package io.trivet.spring;

import io.trivet.blocking.Trivet;
import io.trivet.blocking.TrivetBuilder;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings of the starter. Variables such as {@code TRIVET_URL} work as they do for the command line.
 *
 * @param url the URLs of some nodes
 * @param token the token of your user, {@code file:} and the path of a file with that token, or null
 * @param timeout the limit for each call with its retries
 * @param loadBalancer whether to use only the given URLs, as for a Kubernetes Service
 * @param cacert a PEM file of the authorities to trust, or null
 * @param cert the PEM file of the client certificate, or null
 * @param key the PEM file of the client certificate's private key, or null
 * @param shedlockPrefix the prefix of ShedLock's keys
 */
@ConfigurationProperties("trivet")
@NullMarked
public record TrivetProperties(
        @DefaultValue("http://localhost:8000") List<String> url,
        @Nullable String token,
        @DefaultValue("5s") Duration timeout,
        boolean loadBalancer,
        @Nullable String cacert,
        @Nullable String cert,
        @Nullable String key,
        @DefaultValue("shedlock/") String shedlockPrefix) {
    private static final String FILE = "file:";

    /** Starts a client with these settings. Use it in a {@code Trivet} bean of your own, to set further options. */
    public TrivetBuilder toBuilder() {
        boolean inFile = token != null && token.startsWith(FILE);
        return Trivet.builder(url.toArray(new String[0]))
                .token(token == null || token.isEmpty() || inFile ? null : token)
                .tokenFile(inFile ? token.substring(FILE.length()) : null)
                .timeout(timeout)
                .loadBalancer(loadBalancer)
                .caPath(cacert)
                .clientCertificate(cert, key);
    }

    /** The client's own errors name its options, which a Spring application does not know. */
    Trivet connect(Consumer<TrivetBuilder> furtherOptions) {
        try {
            TrivetBuilder builder = toBuilder();
            furtherOptions.accept(builder);
            return builder.build();
        } catch (IllegalArgumentException invalid) {
            throw new StartFailure(
                    invalid.getMessage(), "Check the trivet.* settings, such as trivet.url and trivet.token.", invalid);
        }
    }

    /** Leaves out the token. */
    @Override
    public String toString() {
        return "TrivetProperties" + url;
    }
}
