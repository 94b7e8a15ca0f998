package io.trivet.worker.store.connection;

import io.trivet.tls.CurrentTrustManager;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/** Remembers why a server's certificate was rejected. The driver reports only "SSL handshake failed". */
final class RecordingTrustManager extends CurrentTrustManager {
    private final Consumer<CertificateException> onRejected;

    RecordingTrustManager(X509ExtendedTrustManager verifier, Consumer<CertificateException> onRejected) {
        super(() -> verifier);
        this.onRejected = onRejected;
    }

    /** Netty calls this variant in a full handshake. */
    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        try {
            super.checkServerTrusted(chain, authType, engine);
        } catch (CertificateException rejection) {
            onRejected.accept(rejection);
            throw rejection;
        }
    }
}
