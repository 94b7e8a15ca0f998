package io.trivet.client;

import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.ClientSSLOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The options of a {@link TrivetClient}. The client copies and checks them when you create it. */
public final class TrivetClientOptions {
    private List<String> addresses = List.of();
    private boolean loadBalancer;
    private Duration timeout = Duration.ofSeconds(5);
    private @Nullable String token;
    private @Nullable String tokenFile;
    private @Nullable Supplier<Future<String>> tokenSupplier;
    private @Nullable String caPath;
    private @Nullable String certPath;
    private @Nullable String keyPath;
    private @Nullable ClientSSLOptions sslOptions;
    private int maxConnections = 256;
    private int maxPendingCalls = 10_000;
    private int maxPendingBytes = 64 << 20;
    private int maxResponseBytes = 64 << 20;
    private String metricsName = "trivet";

    /** Creates the default options. */
    public TrivetClientOptions() {}

    /** Copies other options. */
    public TrivetClientOptions(TrivetClientOptions other) {
        addresses = other.addresses;
        loadBalancer = other.loadBalancer;
        timeout = other.timeout;
        token = other.token;
        tokenFile = other.tokenFile;
        tokenSupplier = other.tokenSupplier;
        caPath = other.caPath;
        certPath = other.certPath;
        keyPath = other.keyPath;
        sslOptions = other.sslOptions == null ? null : other.sslOptions.copy();
        maxConnections = other.maxConnections;
        maxPendingCalls = other.maxPendingCalls;
        maxPendingBytes = other.maxPendingBytes;
        maxResponseBytes = other.maxResponseBytes;
        metricsName = other.metricsName;
    }

    /**
     * Reads options from JSON. The fields have the names of the setters, and {@code timeout} is in milliseconds.
     *
     * @throws IllegalArgumentException if a field is unknown or has the wrong type
     */
    public TrivetClientOptions(JsonObject json) {
        for (String name : json.fieldNames()) {
            try {
                if (json.getValue(name) != null) {
                    set(name, json.getValue(name));
                }
            } catch (ClassCastException | ArithmeticException wrongType) {
                throw new IllegalArgumentException(
                        "The option '" + name + "' has the wrong type or is too large.", wrongType);
            }
        }
    }

    private void set(String name, Object value) {
        switch (name) {
            case "addresses" -> ((JsonArray) value).forEach(address -> addAddress((String) address));
            case "loadBalancer" -> loadBalancer = (Boolean) value;
            case "timeout" -> timeout = Duration.ofMillis(toInt(value));
            case "token" -> token = (String) value;
            case "tokenFile" -> tokenFile = (String) value;
            case "caPath" -> caPath = (String) value;
            case "certPath" -> certPath = (String) value;
            case "keyPath" -> keyPath = (String) value;
            case "metricsName" -> metricsName = (String) value;
            case "maxConnections" -> maxConnections = toInt(value);
            case "maxPendingCalls" -> maxPendingCalls = toInt(value);
            case "maxPendingBytes" -> maxPendingBytes = toInt(value);
            case "maxResponseBytes" -> maxResponseBytes = toInt(value);
            default -> throw new IllegalArgumentException("The option '" + name + "' does not exist.");
        }
    }

    private static int toInt(Object value) {
        return Math.toIntExact(((Number) value).longValue());
    }

    /** Returns the options as JSON, including the token. The token supplier and the SSL options are left out. */
    public JsonObject toJson() {
        JsonObject json = new JsonObject()
                .put("addresses", new JsonArray(new ArrayList<>(addresses)))
                .put("timeout", timeout.toMillis())
                .put("loadBalancer", loadBalancer)
                .put("token", token)
                .put("tokenFile", tokenFile)
                .put("caPath", caPath)
                .put("certPath", certPath)
                .put("keyPath", keyPath)
                .put("metricsName", metricsName)
                .put("maxConnections", maxConnections)
                .put("maxPendingCalls", maxPendingCalls)
                .put("maxPendingBytes", maxPendingBytes)
                .put("maxResponseBytes", maxResponseBytes);
        json.getMap().values().removeIf(Objects::isNull);
        return json;
    }

    /** Adds a URL to start from. */
    public TrivetClientOptions addAddress(String address) {
        List<String> all = new ArrayList<>(addresses);
        all.add(Objects.requireNonNull(address, "addresses"));
        return setAddresses(all);
    }

    /** Returns the URLs that the client starts from. */
    public List<String> getAddresses() {
        return addresses;
    }

    /** Sets the URLs to start from, such as {@code http://localhost:8000}. All must have the same scheme. */
    public TrivetClientOptions setAddresses(List<String> addresses) {
        this.addresses = List.copyOf(Objects.requireNonNull(addresses, "addresses"));
        return this;
    }

    /** Returns whether the client uses only the given addresses. */
    public boolean isLoadBalancer() {
        return loadBalancer;
    }

    /** Uses only the given addresses, and expects several nodes behind each. The default is false. */
    public TrivetClientOptions setLoadBalancer(boolean loadBalancer) {
        this.loadBalancer = loadBalancer;
        return this;
    }

    /** Returns the time limit of a call. */
    public Duration getTimeout() {
        return timeout;
    }

    /** Limits each call, including its queueing and retries. The default is 5 s. */
    public TrivetClientOptions setTimeout(Duration timeout) {
        this.timeout = Objects.requireNonNull(timeout, "timeout");
        return this;
    }

    /** Returns the bearer token, or null. */
    public @Nullable String getToken() {
        return token;
    }

    /** Sets the bearer token. */
    public TrivetClientOptions setToken(@Nullable String token) {
        this.token = token;
        return this;
    }

    /** Returns the path of the token's file, or null. */
    public @Nullable String getTokenFile() {
        return tokenFile;
    }

    /** Reads the bearer token from this file, and notices a new token within a second. */
    public TrivetClientOptions setTokenFile(@Nullable String tokenFile) {
        this.tokenFile = tokenFile;
        return this;
    }

    /** Returns the source of bearer tokens, or null. */
    public @Nullable Supplier<Future<String>> getTokenSupplier() {
        return tokenSupplier;
    }

    /**
     * Sets the source of a token that changes. The client asks it for every call, so it should cache the token. It runs
     * on an event loop and must not block.
     */
    public TrivetClientOptions setTokenSupplier(@Nullable Supplier<Future<String>> tokenSupplier) {
        this.tokenSupplier = tokenSupplier;
        return this;
    }

    /** Returns the file of trusted certificates, or null. */
    public @Nullable String getCaPath() {
        return caPath;
    }

    /** Trusts the certificates in this PEM file instead of the JVM's trust store. */
    public TrivetClientOptions setCaPath(@Nullable String caPath) {
        this.caPath = caPath;
        return this;
    }

    /** Returns the client certificate's file, or null. */
    public @Nullable String getCertPath() {
        return certPath;
    }

    /** Sets the PEM file of the client certificate. Requires {@link #setKeyPath}. */
    public TrivetClientOptions setCertPath(@Nullable String certPath) {
        this.certPath = certPath;
        return this;
    }

    /** Returns the private key's file, or null. */
    public @Nullable String getKeyPath() {
        return keyPath;
    }

    /** Sets the PEM file of the client certificate's private key. */
    public TrivetClientOptions setKeyPath(@Nullable String keyPath) {
        this.keyPath = keyPath;
        return this;
    }

    /** Returns further TLS options, or null. */
    public @Nullable ClientSSLOptions getSslOptions() {
        return sslOptions;
    }

    /** Sets further TLS options, such as key stores. The PEM files take precedence. This option has no JSON form. */
    public TrivetClientOptions setSslOptions(@Nullable ClientSSLOptions sslOptions) {
        this.sslOptions = sslOptions;
        return this;
    }

    /** Returns the connection limit for each address. */
    public int getMaxConnections() {
        return maxConnections;
    }

    /** Limits the connections for calls to each address. Further calls wait. The default is 256. */
    public TrivetClientOptions setMaxConnections(int maxConnections) {
        this.maxConnections = maxConnections;
        return this;
    }

    /** Returns the limit on calls in progress. */
    public int getMaxPendingCalls() {
        return maxPendingCalls;
    }

    /** Limits the calls in progress. Further calls fail with {@code client-overloaded}. The default is 10,000. */
    public TrivetClientOptions setMaxPendingCalls(int maxPendingCalls) {
        this.maxPendingCalls = maxPendingCalls;
        return this;
    }

    /** Returns the limit on the bytes of calls in progress. */
    public int getMaxPendingBytes() {
        return maxPendingBytes;
    }

    /** Limits the keys and values that calls in progress send. The default is 64 MiB. */
    public TrivetClientOptions setMaxPendingBytes(int maxPendingBytes) {
        this.maxPendingBytes = maxPendingBytes;
        return this;
    }

    /** Returns the size limit of a response. */
    public int getMaxResponseBytes() {
        return maxResponseBytes;
    }

    /** Limits the body of one response. The default is 64 MiB. */
    public TrivetClientOptions setMaxResponseBytes(int maxResponseBytes) {
        this.maxResponseBytes = maxResponseBytes;
        return this;
    }

    /** Returns the client's name in Vert.x metrics. */
    public String getMetricsName() {
        return metricsName;
    }

    /** Names this client in Vert.x metrics. The default is {@code trivet}. */
    public TrivetClientOptions setMetricsName(String metricsName) {
        this.metricsName = Objects.requireNonNull(metricsName, "metricsName");
        return this;
    }
}
