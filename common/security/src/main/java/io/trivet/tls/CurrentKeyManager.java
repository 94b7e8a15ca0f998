package io.trivet.tls;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;

/**
 * Presents the newest certificate in each handshake.
 *
 * <p>A handshake gets the alias, the key and the chain in separate calls. The alias names a version of the files, so a
 * reload between these calls cannot pair an old key with a new certificate.
 */
final class CurrentKeyManager extends X509ExtendedKeyManager {
    private final Supplier<TlsCredentials> source;
    private TlsCredentials newest;
    private TlsCredentials previous;
    private long version;

    CurrentKeyManager(Supplier<TlsCredentials> source) {
        this.source = source;
    }

    /** Returns null if the key has none of the types, as the interface demands. */
    private synchronized String alias(String... keyTypes) {
        TlsCredentials current = source.get();
        if (current != newest) {
            previous = newest;
            newest = current;
            version++;
        }
        boolean fits = current.key()
                .map(PrivateKey::getAlgorithm)
                .filter(Arrays.asList(keyTypes)::contains)
                .isPresent();
        return fits ? String.valueOf(version) : null;
    }

    private synchronized Optional<TlsCredentials> credentials(String alias) {
        return Optional.ofNullable(String.valueOf(version).equals(alias) ? newest : previous);
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return credentials(alias)
                .map(found -> found.chain().toArray(X509Certificate[]::new))
                .orElse(null);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return credentials(alias).flatMap(TlsCredentials::key).orElse(null);
    }

    @Override
    public String[] getClientAliases(String keyType, Principal[] issuers) {
        return getServerAliases(keyType, issuers);
    }

    @Override
    public String[] getServerAliases(String keyType, Principal[] issuers) {
        return Stream.ofNullable(alias(keyType)).toArray(String[]::new);
    }

    @Override
    public String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
        return alias(keyTypes);
    }

    @Override
    public String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
        return alias(keyType);
    }

    @Override
    public String chooseEngineClientAlias(String[] keyTypes, Principal[] issuers, SSLEngine engine) {
        return alias(keyTypes);
    }

    @Override
    public String chooseEngineServerAlias(String keyType, Principal[] issuers, SSLEngine engine) {
        return alias(keyType);
    }
}
