package io.trivet.worker.store.connection;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/** Remembers why a server's certificate was rejected. The driver reports only "SSL handshake failed". */
final class RecordingTrustManager extends X509ExtendedTrustManager {
    private final X509ExtendedTrustManager verifier;
    private final Consumer<CertificateException> onRejected;

    RecordingTrustManager(X509ExtendedTrustManager verifier, Consumer<CertificateException> onRejected) {
        this.verifier = verifier;
        this.onRejected = onRejected;
    }

    /** Netty calls only this variant. */
    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        try {
            verifier.checkServerTrusted(chain, authType, engine);
        } catch (CertificateException rejection) {
            onRejected.accept(rejection);
            throw rejection;
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        throw unexpected();
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        throw unexpected();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        throw unexpected();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        throw unexpected();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        throw unexpected();
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return verifier.getAcceptedIssuers();
    }

    private static CertificateException unexpected() {
        return new CertificateException("only servers can be verified, and only with an SSLEngine");
    }
}
