package io.trivet.local.tools;

import io.trivet.settings.InvalidSettingsException;
import io.trivet.tls.ReloadingTls;
import io.trivet.tls.TlsFiles;
import io.vertx.core.http.HttpClientOptions;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/** The authority that a command trusts, and the token that it sends. HTTPS always verifies the certificate and host. */
public final class HttpAccess {
    public static final HttpAccess PLAIN = of(Optional.empty(), Optional.empty());

    private final Optional<ReloadingTls> tls;
    /** The JDK reuses a connection only for the same factory. */
    private final Optional<SSLSocketFactory> sockets;

    private final Optional<String> token;

    private HttpAccess(Optional<ReloadingTls> tls, Optional<String> token) {
        this.tls = tls;
        this.sockets = tls.map(loaded -> loaded.current().sslContext().getSocketFactory());
        this.token = token;
    }

    /** Uses HTTPS if there is a file of authorities, and otherwise plain HTTP. */
    public static HttpAccess of(Optional<Path> authorities, Optional<String> token) {
        return new HttpAccess(authorities.map(HttpAccess::load), token);
    }

    private static ReloadingTls load(Path authorities) {
        try {
            return ReloadingTls.load(new TlsFiles(
                    "Cannot verify the nodes", Optional.of(authorities), Optional.empty(), Optional.empty()));
        } catch (InvalidSettingsException e) {
            throw new UserError(String.join("\n", e.problems()));
        }
    }

    public String url(int port) {
        return LocalPorts.url(tls.isPresent(), port);
    }

    /** Returns the value of the {@code Authorization} header. */
    public Optional<String> authorization() {
        return token.map(text -> "Bearer " + text);
    }

    /** Prepares a blocking request. */
    public HttpURLConnection open(int port, String path, int timeoutMillis) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(url(port) + path).toURL().openConnection();
        sockets.ifPresent(factory -> ((HttpsURLConnection) connection).setSSLSocketFactory(factory));
        authorization().ifPresent(header -> connection.setRequestProperty("Authorization", header));
        connection.setConnectTimeout(timeoutMillis);
        connection.setReadTimeout(timeoutMillis);
        return connection;
    }

    public HttpClientOptions clientOptions() {
        HttpClientOptions options = new HttpClientOptions();
        tls.ifPresent(loaded -> options.setSsl(true).setTrustOptions(loaded.trustOptions()));
        return options;
    }
}
