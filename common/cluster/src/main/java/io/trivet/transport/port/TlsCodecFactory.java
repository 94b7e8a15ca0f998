package io.trivet.transport.port;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.trivet.tls.TlsCredentials;
import java.io.IOException;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLException;

/** Creates codecs for mutual TLS 1.3 with one version of the certificate files. */
public final class TlsCodecFactory {
    private static final int SELF_TEST_ROUND_TRIPS = 4;

    private final NodeTrustManager trust;
    private final SslContext client;
    private final SslContext server;

    /** @throws IllegalArgumentException if other nodes with the same authorities would reject this certificate */
    public TlsCodecFactory(TlsCredentials credentials, String certificateName, SslProvider provider) {
        this.trust = new NodeTrustManager(credentials.trustManager(), certificateName);
        PrivateKey key = credentials.key().orElseThrow();
        try {
            trust.check(credentials.chain().toArray(X509Certificate[]::new));
            this.client = build(SslContextBuilder.forClient().keyManager(key, credentials.chain()), provider);
            this.server = build(
                    SslContextBuilder.forServer(key, credentials.chain()).clientAuth(ClientAuth.REQUIRE), provider);
            connectToSelf();
        } catch (CertificateException refused) {
            throw new IllegalArgumentException(refused.getMessage(), refused);
        } catch (IOException unusable) {
            throw new IllegalArgumentException(
                    "the certificate does not work with TLS 1.3. Use a P-256 or RSA key. Details: "
                            + unusable.getMessage(),
                    unusable);
        }
    }

    /** The trust manager checks a name instead of the address. Nodes never resume sessions, so they need no cache. */
    private SslContext build(SslContextBuilder builder, SslProvider provider) throws SSLException {
        return builder.sslProvider(provider)
                .protocols("TLSv1.3")
                .trustManager(trust)
                .endpointIdentificationAlgorithm(null)
                .sessionCacheSize(1)
                // Netty copies the key through a key store in memory. The default type would encrypt it slowly.
                .keyStoreType("JKS")
                .build();
    }

    public TlsCodec create(boolean isClient) throws SSLException {
        return new TlsCodec((isClient ? client : server).newEngine(ByteBufAllocator.DEFAULT), trust);
    }

    /** Proves that the key works. It also runs a process's slow first handshake before any join timeout starts. */
    private void connectToSelf() throws IOException {
        TlsCodec opener = create(true);
        TlsCodec acceptor = create(false);
        ByteBuf toOpener = Unpooled.buffer();
        ByteBuf toAcceptor = Unpooled.buffer();
        try {
            for (int i = 0; i < SELF_TEST_ROUND_TRIPS; i++) {
                opener.decrypt(toOpener, Unpooled.buffer(), toAcceptor);
                acceptor.decrypt(toAcceptor, Unpooled.buffer(), toOpener);
            }
            if (!opener.isAuthenticated() || !acceptor.isAuthenticated()) {
                throw new SSLException("the handshake does not finish");
            }
        } finally {
            opener.release();
            acceptor.release();
        }
    }
}
