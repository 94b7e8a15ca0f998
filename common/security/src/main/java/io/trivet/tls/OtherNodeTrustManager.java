package io.trivet.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Verifies the HTTPS port of another node. Nodes often reach each other by addresses that no certificate lists.
 *
 * <p>A trusted certificate is therefore also accepted if it shares a DNS name with this node's certificate. That gives
 * its owner nothing new, because the owner could already pose as this node.
 */
final class OtherNodeTrustManager extends CurrentTrustManager {

    private final Supplier<TlsCredentials> own;

    OtherNodeTrustManager(Supplier<TlsCredentials> own, X509ExtendedTrustManager authorities) {
        super(() -> authorities);
        this.own = own;
    }

    /** Only the inherited method with an engine compares the host of the URL with the certificate. */
    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        X509Certificate self = own.get().chain().get(0);
        if (self.equals(chain[0]) || !Collections.disjoint(names(self), names(chain[0]))) {
            checkServerTrusted(chain, authType);
        } else {
            super.checkServerTrusted(chain, authType, engine);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        if (own.get().chain().get(0).equals(chain[0])) {
            chain[0].checkValidity();
        } else {
            super.checkServerTrusted(chain, authType);
        }
    }

    /** Leaves out {@code localhost}, which unrelated certificates have in common. */
    private static List<String> names(X509Certificate certificate) throws CertificateException {
        return DnsNames.of(certificate)
                .filter(name -> !name.equals("localhost") && !name.equals("localhost.localdomain"))
                .toList();
    }
}
