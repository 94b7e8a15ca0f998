package io.trivet.tls;

import io.trivet.settings.ReloadingFiles;
import io.trivet.telemetry.Metrics;
import io.vertx.core.Vertx;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.TrustOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps certificates up to date with their files, and reports when they expire. Any thread may use it.
 *
 * <p>The managers and options that it returns follow each reload. A reload affects only new connections.
 */
public final class ReloadingTls implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReloadingTls.class);
    private static final Duration WARNING_INTERVAL = Duration.ofHours(1);

    private final TlsFiles files;
    private final ReloadingFiles<TlsCredentials> credentials;
    private volatile Map<String, CertificateExpiry> expiryByKind;
    private volatile Runnable stopWarnings = () -> {};

    private ReloadingTls(TlsFiles files, ReloadingFiles<TlsCredentials> credentials) {
        this.files = files;
        this.credentials = credentials;
        updateExpiry(credentials.get());
        credentials.onChange(this::updateExpiry);
    }

    public static ReloadingTls load(TlsFiles files) {
        return load(files, credentials -> {});
    }

    /**
     * Reads the files for the first time. This method blocks.
     *
     * @param check runs now and at each reload; rejects the files with an {@link IllegalArgumentException}
     * @throws io.trivet.settings.InvalidSettingsException if a file is unreadable or invalid
     */
    public static ReloadingTls load(TlsFiles files, Consumer<TlsCredentials> check) {
        files.rejectParentDirectory();
        return new ReloadingTls(files, ReloadingFiles.load(files.setting(), files.all(), content -> {
            TlsCredentials parsed = new TlsCredentials(files, content, Instant.now());
            check.accept(parsed);
            return parsed;
        }));
    }

    /** Follows the files and warns of expiry, until {@link #close} or until the calling verticle is undeployed. */
    public ReloadingTls watch(Vertx vertx) {
        credentials.watch(vertx);
        long timer = vertx.setPeriodic(WARNING_INTERVAL.toMillis(), tick -> warnOfExpiry());
        stopWarnings = () -> vertx.cancelTimer(timer);
        return this;
    }

    /** Reads the files now, and returns whether the credentials have changed. This method blocks. */
    public boolean reload() {
        return credentials.reload();
    }

    /** Calls the listener after each reload, on the thread that has read the files. */
    public void onChange(Consumer<TlsCredentials> listener) {
        credentials.onChange(listener);
    }

    public TlsCredentials current() {
        return credentials.get();
    }

    public X509ExtendedKeyManager keyManager() {
        return new CurrentKeyManager(credentials);
    }

    public X509ExtendedTrustManager trustManager() {
        return new CurrentTrustManager(() -> current().trustManager());
    }

    /** Verifies the HTTPS ports of nodes. Without a file of authorities, it blocks to load Java's default ones. */
    public X509ExtendedTrustManager otherNodeTrustManager() {
        return new OtherNodeTrustManager(
                credentials, files.authorities().isPresent() ? trustManager() : TlsCredentials.defaultTrustManager());
    }

    public KeyCertOptions keyCertOptions() {
        return KeyCertOptions.wrap(keyManager());
    }

    public TrustOptions trustOptions() {
        return TrustOptions.wrap(trustManager());
    }

    public void registerMetrics(Metrics metrics) {
        for (String kind : expiryByKind.keySet()) {
            metrics.gauge(
                    "certificate.expiry.timestamp.seconds",
                    "Unix time at which a certificate in use expires",
                    () -> expiryByKind.get(kind).time().getEpochSecond(),
                    "setting",
                    files.setting(),
                    "kind",
                    kind);
        }
    }

    private void updateExpiry(TlsCredentials loaded) {
        Map<String, CertificateExpiry> expiry = new TreeMap<>();
        files.certificate().ifPresent(file -> expiry.put("node", CertificateExpiry.ofChain(file, loaded)));
        files.authorities().ifPresent(file -> expiry.put("authority", CertificateExpiry.ofAuthorities(file, loaded)));
        expiryByKind = expiry;
        warnOfExpiry();
    }

    private void warnOfExpiry() {
        for (CertificateExpiry expiry : expiryByKind.values()) {
            expiry.warning(Instant.now()).ifPresent(warning -> LOG.warn("{}: {}", files.setting(), warning));
        }
    }

    @Override
    public void close() {
        credentials.close();
        stopWarnings.run();
    }
}
