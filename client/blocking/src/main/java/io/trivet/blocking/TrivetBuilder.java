package io.trivet.blocking;

import io.trivet.client.TrivetClientOptions;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Collects the options of a {@link Trivet} client. */
public final class TrivetBuilder {
    private final TrivetClientOptions options = new TrivetClientOptions();
    private @Nullable Supplier<String> tokenSupplier;
    private JsonCodec json = new DefaultJsonCodec();
    private CallObserver observer = (operation, outcome, time) -> {};

    TrivetBuilder(String... urls) {
        options.setAddresses(List.of(String.join(",", urls).strip().split("\\s*,\\s*")));
    }

    /** Sets the token. Null means no token. */
    public TrivetBuilder token(@Nullable String token) {
        options.setToken(token);
        return this;
    }

    /** Reads the token from this file, and notices a new token within a second. Null means no file. */
    public TrivetBuilder tokenFile(@Nullable String path) {
        options.setTokenFile(path);
        return this;
    }

    /** Sets the source of a token that changes. The client asks it for every call, so it should cache the token. */
    public TrivetBuilder tokenSupplier(@Nullable Supplier<String> supplier) {
        tokenSupplier = supplier;
        return this;
    }

    /** Sets the limit for each call with its retries. The default is 5 s. */
    public TrivetBuilder timeout(Duration timeout) {
        options.setTimeout(timeout);
        return this;
    }

    /** Uses only the given URLs. Set this option for a load balancer or a Kubernetes Service. */
    public TrivetBuilder loadBalancer(boolean loadBalancer) {
        options.setLoadBalancer(loadBalancer);
        return this;
    }

    /** Trusts the authorities in this PEM file. Null means the JVM's trust store. */
    public TrivetBuilder caPath(@Nullable String caPath) {
        options.setCaPath(caPath);
        return this;
    }

    /** Presents the certificate in these PEM files. */
    public TrivetBuilder clientCertificate(@Nullable String certPath, @Nullable String keyPath) {
        options.setCertPath(certPath).setKeyPath(keyPath);
        return this;
    }

    /** Limits the connections to each node, separately for calls and for waits. The default is 256. */
    public TrivetBuilder maxConnections(int maxConnections) {
        options.setMaxConnections(maxConnections);
        return this;
    }

    /** Replaces the conversion of typed values. */
    public TrivetBuilder json(JsonCodec codec) {
        json = Objects.requireNonNull(codec, "codec");
        return this;
    }

    /** Reports each call, for metrics. */
    public TrivetBuilder observer(CallObserver callObserver) {
        observer = Objects.requireNonNull(callObserver, "observer");
        return this;
    }

    /**
     * Creates the client without waiting for the cluster.
     *
     * @throws IllegalArgumentException if an option is invalid; the message names the option
     */
    public Trivet build() {
        return new Trivet(new BlockingRuntime(new TrivetClientOptions(options), tokenSupplier, observer), json);
    }
}
