package io.trivet.http.secure;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.settings.HttpsSettings;
import io.trivet.telemetry.Metrics;
import io.trivet.tls.ReloadingTls;
import io.trivet.tls.TlsCredentials;
import io.trivet.tls.TlsFiles;
import io.trivet.tls.TlsPolicy;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.net.TrustOptions;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * The HTTPS side of one node: its certificates, and TLS for the connections of its HTTP server.
 *
 * <p>The TLS of Vert.x is not used, because Vert.x reports a connection only after its handshake. Unfinished handshakes
 * would escape all limits.
 */
public final class Https {
    private static final int HEAP_DIVISOR = 12;
    private static final Set<String> SERVER_OR_ANY_USE = Set.of("1.3.6.1.5.5.7.3.1", "2.5.29.37.0");

    private final HttpsSettings settings;
    private final ReloadingTls certificates;
    private final TrustOptions otherNodes;
    private final Supplier<PendingHandshakes> newHandshakes;
    private final Map<EventLoop, PendingHandshakes> handshakesByLoop = new ConcurrentHashMap<>();
    private volatile Supplier<SSLEngine> engines;

    /**
     * Reads the certificates, so it blocks.
     *
     * @param handshakeBytes the memory for all unfinished handshakes
     * @param loops the number of event loops that share this memory
     */
    public Https(
            HttpsSettings settings, long handshakeBytes, Duration handshakeTimeout, LimitRegistry limits, int loops) {
        this.settings = settings;
        this.certificates = ReloadingTls.load(files(settings), credentials -> {
            requireServerCertificate(credentials);
            engines = enginesFor(credentials, settings);
        });
        this.otherNodes = TrustOptions.wrap(certificates.otherNodeTrustManager());
        this.newHandshakes = () -> new PendingHandshakes(
                limits.open(LimitName.CLIENT_HANDSHAKES, handshakeBytes / loops), handshakeTimeout, loops);
    }

    /** Reads the certificates on a worker thread, and follows their files until the calling verticle is undeployed. */
    public static Future<Https> start(
            Vertx vertx, HttpsSettings settings, Metrics metrics, LimitRegistry limits, int loops) {
        long handshakeBytes = Runtime.getRuntime().maxMemory() / HEAP_DIVISOR;
        return vertx.executeBlocking(
                        () -> new Https(settings, handshakeBytes, TlsPolicy.HANDSHAKE_TIMEOUT, limits, loops))
                .map(https -> {
                    https.certificates.watch(vertx).registerMetrics(metrics);
                    metrics.functionCounter(
                            "https.handshakes.failed",
                            "TLS handshakes of HTTP clients that did not finish",
                            https::failedHandshakes);
                    return https;
                });
    }

    private long failedHandshakes() {
        return handshakesByLoop.values().stream()
                .mapToLong(PendingHandshakes::failures)
                .sum();
    }

    /** A public authority's certificate usually comes with an empty {@code ca.crt}, or with none. */
    private static TlsFiles files(HttpsSettings settings) {
        TlsFiles all = TlsFiles.directory(HttpsSettings.HTTP_CERTS.name(), settings.directory());
        Optional<Path> authorities = all.authorities()
                .filter(file ->
                        settings.asksForClientCertificates() || file.toFile().length() > 0);
        return new TlsFiles(all.setting(), authorities, all.certificate(), all.key());
    }

    private static void requireServerCertificate(TlsCredentials credentials) {
        try {
            List<String> uses = credentials.chain().get(0).getExtendedKeyUsage();
            if (uses != null && Collections.disjoint(uses, SERVER_OR_ANY_USE)) {
                throw new IllegalArgumentException(
                        "tls.crt is not a server certificate. Use one with the extended key usage serverAuth.");
            }
        } catch (CertificateException damaged) {
            throw new IllegalArgumentException("tls.crt has a damaged key usage. Issue it again.", damaged);
        }
    }

    /**
     * Java's TLS needs over 10 ms for a handshake on a slow core, so it serves only where BoringSSL cannot. BoringSSL
     * would refuse client certificates with P-521 or Ed25519 keys.
     */
    private static Supplier<SSLEngine> enginesFor(TlsCredentials credentials, HttpsSettings settings) {
        if (settings.asksForClientCertificates() || !OpenSsl.isAvailable()) {
            return credentials.sslContext()::createSSLEngine;
        }
        try {
            SslContext context = SslContextBuilder.forServer(credentials.key().orElseThrow(), credentials.chain())
                    .sslProvider(SslProvider.OPENSSL)
                    .trustManager(credentials.trustManager())
                    .sessionCacheSize(TlsCredentials.CACHED_SESSIONS)
                    .keyStoreType("JKS") // The default type would encrypt Netty's copy of the key slowly.
                    .build();
            return () -> context.newEngine(ByteBufAllocator.DEFAULT);
        } catch (SSLException unusable) {
            throw new IllegalArgumentException("tls.key is unusable. Use a P-256 or RSA key.", unusable);
        }
    }

    public ReloadingTls certificates() {
        return certificates;
    }

    /**
     * Adds TLS to a connection that has not read anything yet. Call this on the connection's event loop.
     *
     * @return the bytes that TLS holds for this connection; ask only between reads
     */
    public LongSupplier secure(Channel channel) {
        SSLEngine engine = TlsPolicy.restrict(engines.get());
        engine.setUseClientMode(false);
        // A missing certificate is rejected for each request instead, because health probes have none.
        engine.setWantClientAuth(settings.asksForClientCertificates());
        PendingHandshakes handshakes =
                handshakesByLoop.computeIfAbsent(channel.eventLoop(), first -> newHandshakes.get());
        HttpsHandshake handshake = new HttpsHandshake(channel, handshakes);
        HttpsRecordHandler records = new HttpsRecordHandler(engine, handshake);
        records.setHandshakeTimeoutMillis(handshakes.timeout().toMillis());
        channel.pipeline().addFirst(handshake, records, records.outputObserver());
        return records::compact;
    }

    /** The options for a client that connects to the HTTPS ports of this node and of other nodes. */
    public HttpClientOptions clientOptions() {
        HttpClientOptions options = new HttpClientOptions().setTrustOptions(otherNodes);
        if (settings.requiresClientCertificates()) {
            options.setKeyCertOptions(certificates.keyCertOptions());
        }
        TlsPolicy.restrict(options.getSslOptions());
        return options;
    }
}
