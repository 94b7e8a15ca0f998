package io.trivet.client.impl.call;

import io.trivet.client.TrivetClientOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpConnectOptions;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.util.concurrent.Callable;

/** Opens HTTP and HTTPS connections. It never follows a redirect, so a token reaches only the chosen node. */
final class NodeConnector {
    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;
    private final ClientSSLOptions tls;
    private final HttpClientAgent http;

    NodeConnector(Vertx vertx, TrivetClientOptions options, boolean https) {
        tls = https ? loadTls(vertx, options) : null;
        http = vertx.createHttpClient(new HttpClientOptions()
                .setConnectTimeout(CONNECT_TIMEOUT_MILLIS)
                .setMetricsName(options.getMetricsName()));
    }

    /** Loads the files now, so that a wrong file fails the creation and not every call. */
    private static ClientSSLOptions loadTls(Vertx vertx, TrivetClientOptions options) {
        ClientSSLOptions tls = options.getSslOptions() == null ? new ClientSSLOptions() : options.getSslOptions();
        if (tls.getHostnameVerificationAlgorithm() == null) {
            tls.setHostnameVerificationAlgorithm("HTTPS");
        }
        if (options.getCaPath() != null) {
            tls.setTrustOptions(new PemTrustOptions().addCertValue(read(vertx, "caPath", options.getCaPath())));
        }
        if (options.getCertPath() != null) {
            tls.setKeyCertOptions(new PemKeyCertOptions()
                    .setCertValue(read(vertx, "certPath", options.getCertPath()))
                    .setKeyValue(read(vertx, "keyPath", options.getKeyPath())));
        }
        if (tls.getTrustOptions() != null) {
            load(
                    options.getCaPath() == null ? "sslOptions" : "caPath",
                    () -> tls.getTrustOptions().getTrustManagerFactory(vertx));
        }
        if (tls.getKeyCertOptions() != null) {
            load(
                    options.getCertPath() == null ? "sslOptions" : "certPath' or 'keyPath",
                    () -> tls.getKeyCertOptions().getKeyManagerFactory(vertx));
        }
        return tls;
    }

    private static Buffer read(Vertx vertx, String option, String path) {
        try {
            return load(option, () -> vertx.fileSystem().readFileBlocking(path));
        } catch (IllegalArgumentException withPath) {
            boolean mayBeKey = option.equals("keyPath") || path.contains("-----BEGIN");
            OptionsCheck.require(!mayBeKey, option, "must be the path of a readable file, not the file's content");
            throw withPath;
        }
    }

    private static <T> T load(String option, Callable<T> loader) {
        try {
            return loader.call();
        } catch (Exception unusable) {
            throw new IllegalArgumentException(
                    "The option '" + option + "' cannot be loaded: " + unusable.getMessage(), unusable);
        }
    }

    Future<HttpClientConnection> connect(NodeAddress address) {
        try {
            return http.connect(new HttpConnectOptions()
                    .setHost(address.host())
                    .setPort(address.port())
                    .setSsl(tls != null)
                    .setSslOptions(tls));
        } catch (IllegalStateException closed) {
            return Future.failedFuture(closed);
        }
    }

    Future<Void> close() {
        return http.close();
    }
}
