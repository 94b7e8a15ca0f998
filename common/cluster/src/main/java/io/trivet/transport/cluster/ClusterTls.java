package io.trivet.transport.cluster;

import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.tls.ReloadingTls;
import io.trivet.tls.TlsFiles;
import io.trivet.transport.port.TlsCodecFactory;
import io.trivet.transport.port.TlsPort;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Mutual TLS on both cluster ports of a node, for all its sessions. New connections use the newest certificates. */
public final class ClusterTls {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterTls.class);

    private final ScheduledExecutorService handshakeThread = newHandshakeThread();
    private final ReloadingTls files;
    private volatile TlsCodecFactory codecs;

    public ClusterTls(Path directory, String certificateName, SslProvider provider) {
        this.files = ReloadingTls.load(
                TlsFiles.directory(ClusterTlsSettings.CLUSTER_CERTS.name(), directory),
                credentials -> codecs = new TlsCodecFactory(credentials, certificateName, provider));
    }

    /**
     * Loads the certificates, if there are any. This method blocks.
     *
     * @throws InvalidSettingsException if the certificates are unfit, or missing although the node needs them
     */
    static Optional<ClusterTls> load(ClusterSettings settings) {
        try {
            settings.tls().checkProtects(AdvertisedAddress.resolve(settings.host()));
        } catch (UnknownHostException unresolved) {
            LOG.debug("Cannot resolve CLUSTER_HOST yet. Each session checks its address again.", unresolved);
        }
        if (settings.tls().turnedOff()) {
            LOG.warn("CLUSTER_TLS is off. Anyone who reaches the cluster ports can read and change all data.");
        }
        return settings.tls()
                .certificates()
                .map(directory -> new ClusterTls(directory, settings.tls().certificateName(), chooseProvider()));
    }

    /** Java's own TLS has slower handshakes, and encrypts slowly until the JIT compiler has optimized it. */
    private static SslProvider chooseProvider() {
        if (OpenSsl.isAvailable()) {
            LOG.info("The cluster ports use mutual TLS, provided by {}", OpenSsl.versionString());
            return SslProvider.OPENSSL;
        }
        LOG.info("The cluster ports use mutual TLS, provided by Java. The faster BoringSSL is not available here.");
        return SslProvider.JDK;
    }

    /** The thread ends when it is idle, so it needs no shutdown. */
    private static ScheduledExecutorService newHandshakeThread() {
        ScheduledThreadPoolExecutor executor =
                new ScheduledThreadPoolExecutor(1, new DefaultThreadFactory("trivet-tls-handshake", true));
        executor.setRemoveOnCancelPolicy(true);
        executor.setKeepAliveTime(1, TimeUnit.MINUTES);
        executor.allowCoreThreadTimeOut(true);
        return executor;
    }

    public ReloadingTls files() {
        return files;
    }

    /** @param name the port's setting, for log lines */
    public TlsPort newPort(String name, Duration handshakeTimeout, LimitRegistry limits) {
        return new TlsPort(name, isClient -> codecs.create(isClient), handshakeThread, handshakeTimeout, limits);
    }
}
