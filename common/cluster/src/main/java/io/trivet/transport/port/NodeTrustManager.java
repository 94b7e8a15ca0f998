package io.trivet.transport.port;

import io.trivet.tls.DnsNames;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.X509TrustManager;

/**
 * Accepts only the certificates of this cluster's nodes, and explains each refusal to the operator. An authority also
 * signs certificates for clients and other services, so a node's certificate must have a special DNS name.
 */
public record NodeTrustManager(X509TrustManager authorities, String requiredName) implements X509TrustManager {
    /** TLS 1.3 has no key exchange type that a certificate must fit. Java uses this value for it. */
    private static final String ANY_KEY_EXCHANGE = "UNKNOWN";

    private static final List<String> SERVER_AND_CLIENT_USE = List.of("1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.2");

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        check(chain);
    }

    /** Names no authority. A node of another authority then still sends its certificate, and the log can name it. */
    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }

    /** Every node both accepts and opens connections, so both directions have the same rules. */
    void check(X509Certificate[] chain) throws CertificateException {
        X509Certificate node = chain[0];
        checkDates(node);
        if (!DnsNames.contain(node, requiredName)) {
            throw refusal(
                    node,
                    "lacks the DNS name " + requiredName + ". Use a node certificate, and check CLUSTER_CERT_NAME.",
                    null);
        }
        if (node.getExtendedKeyUsage() != null && !node.getExtendedKeyUsage().containsAll(SERVER_AND_CLIENT_USE)) {
            throw refusal(node, "needs both key usages, serverAuth and clientAuth. Issue it again.", null);
        }
        try {
            authorities.checkServerTrusted(chain, ANY_KEY_EXCHANGE);
        } catch (CertificateException untrusted) {
            throw refusal(
                    node,
                    "has no valid chain to an authority in this node's ca.crt. Its issuer is "
                            + node.getIssuerX500Principal() + ". Give all nodes the same ca.crt. Details: "
                            + untrusted.getMessage(),
                    untrusted);
        }
    }

    private static void checkDates(X509Certificate node) throws CertificateException {
        try {
            node.checkValidity();
        } catch (CertificateExpiredException expired) {
            throw refusal(node, "expired at " + node.getNotAfter().toInstant() + ". Renew it.", expired);
        } catch (CertificateNotYetValidException early) {
            throw refusal(
                    node, "is not valid before " + node.getNotBefore().toInstant() + ". Check the clocks.", early);
        }
    }

    private static CertificateException refusal(X509Certificate node, String problem, Throwable cause) {
        return new CertificateException("the certificate " + node.getSubjectX500Principal() + " " + problem, cause);
    }
}
