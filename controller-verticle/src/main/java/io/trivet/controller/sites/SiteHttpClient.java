package io.trivet.controller.sites;

import io.trivet.core.data.Bytes;
import io.trivet.core.link.LinkException;
import io.trivet.core.sharing.SiteCodec;
import io.trivet.http.site.LinkEndpoints;
import io.trivet.telemetry.NetworkErrors;
import io.trivet.tls.TlsPolicy;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.DecodeException;
import io.vertx.core.net.PemTrustOptions;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import javax.net.ssl.SSLException;

/** Sends requests to other sites. It stays with one URL of a site until a request fails. */
final class SiteHttpClient {
    private static final int CONNECT_MILLIS = 3_000;
    private static final long SILENCE_MILLIS = 6_000;

    /** Enough for a full response over a slow line. */
    private static final long TOTAL_MILLIS = 60_000;

    private static final int MAX_PULLED_BYTES = 8 << 20;

    /** An offer has two plans of 16 KiB. Decoding an offer or an error takes far more memory than its bytes. */
    private static final int MAX_OTHER_BYTES = 64 << 10;

    private static final int MAX_REASON_CHARS = 400;

    private final Vertx vertx;
    private final SiteSettings settings;
    private final Map<String, Integer> turns = new HashMap<>();

    private Optional<HttpClient> client = Optional.empty();
    private Optional<String> trusted = Optional.empty();

    SiteHttpClient(Vertx vertx, SiteSettings settings) {
        this.vertx = vertx;
        this.settings = settings;
    }

    /** Sends a GET if the body is empty. Every failure is a {@link LinkException} that names the site and the URL. */
    <T> Future<T> call(String site, List<String> urls, String path, Bytes body, Function<Bytes, T> decode) {
        int turn = turns.getOrDefault(site, 0) % urls.size();
        RequestOptions request = new RequestOptions()
                .setMethod(body.isEmpty() ? HttpMethod.GET : HttpMethod.POST)
                .setAbsoluteURI(
                        URI.create(urls.get(turn)).resolve(path) + "?" + LinkEndpoints.FORMAT + "=" + SiteCodec.FORMAT)
                .setConnectTimeout(2L * CONNECT_MILLIS)
                .setIdleTimeout(SILENCE_MILLIS);
        return read(settings.tokens().map(directory -> directory.resolve(site)))
                .compose(token -> {
                    token.ifPresent(text -> request.putHeader(HttpHeaders.AUTHORIZATION, bearer(text)));
                    return read(settings.authorities());
                })
                .compose(authorities -> clientTrusting(authorities).request(request))
                .compose(opened -> exchange(opened, body))
                .map(decode)
                .recover(cause -> {
                    turns.put(site, turn + 1);
                    return Future.failedFuture(new LinkException("The request to the site " + site + " at "
                            + urls.get(turn) + " failed: " + describe(cause)));
                });
    }

    /** The error for an invalid header would show the token. */
    private static String bearer(String token) {
        if (!token.matches("[!-~]+")) {
            throw new LinkException("its file in SITE_TOKEN_DIR must contain only the token");
        }
        return "Bearer " + token;
    }

    private Future<Optional<String>> read(Optional<Path> file) {
        return file.map(path -> vertx.fileSystem()
                        .readFile(path.toAbsolutePath().toString())
                        .map(content -> Optional.of(content.toString().strip())))
                .orElseGet(() -> Future.succeededFuture(Optional.empty()));
    }

    private HttpClient clientTrusting(Optional<String> authorities) {
        if (client.isEmpty() || !trusted.equals(authorities)) {
            HttpClientOptions options = new HttpClientOptions()
                    .setConnectTimeout(CONNECT_MILLIS)
                    .setEnabledSecureTransportProtocols(Set.copyOf(TlsPolicy.PROTOCOLS));
            TlsPolicy.CIPHER_SUITES.forEach(options::addEnabledCipherSuite);
            authorities.ifPresent(
                    pem -> options.setTrustOptions(new PemTrustOptions().addCertValue(Buffer.buffer(pem))));
            client.ifPresent(HttpClient::close);
            client = Optional.of(vertx.httpClientBuilder()
                    .with(options)
                    // The request reports a reset connection. Without a handler, Vert.x would also log an error.
                    .withConnectHandler(connection -> connection.exceptionHandler(broken -> {}))
                    .build());
            trusted = authorities;
        }
        return client.get();
    }

    private Future<Bytes> exchange(HttpClientRequest request, Bytes body) {
        return request.send(Buffer.buffer(body.array()))
                .compose(response -> readBody(response).map(content -> requireSuccess(response.statusCode(), content)))
                .timeout(TOTAL_MILLIS, TimeUnit.MILLISECONDS)
                .onFailure(cause -> request.reset());
    }

    private static Future<Buffer> readBody(HttpClientResponse response) {
        boolean pulled = response.statusCode() == 200 && response.request().getMethod() == HttpMethod.POST;
        Promise<Buffer> body = Promise.promise();
        Buffer received = Buffer.buffer();
        response.exceptionHandler(body::tryFail).endHandler(end -> body.tryComplete(received));
        response.handler(chunk -> {
            if (received.length() + chunk.length() > (pulled ? MAX_PULLED_BYTES : MAX_OTHER_BYTES)) {
                body.tryFail("the response is too large");
            } else {
                received.appendBuffer(chunk);
            }
        });
        return body.future();
    }

    private static Bytes requireSuccess(int status, Buffer body) {
        if (status == 200) {
            return Bytes.of(body.getBytes());
        }
        if (status == 401) {
            throw new LinkException("401. Put a valid token of that site into SITE_TOKEN_DIR.");
        }
        try {
            throw new LinkException(status + ". " + body.toJsonObject().getString("detail", ""));
        } catch (DecodeException notFromTrivet) {
            throw new LinkException(status + ", but not from Trivet.");
        }
    }

    private static String describe(Throwable cause) {
        if (cause instanceof TimeoutException) {
            return "no answer in time";
        }
        String reason = cause instanceof SSLException
                ? "TLS failed. Check SITE_CA and the host name. "
                        + Objects.requireNonNullElse(cause.getCause(), cause).getMessage()
                : NetworkErrors.describe(cause);
        return shorten(reason);
    }

    /** Makes the text of another site fit for logs and for the stored report. */
    static String shorten(String text) {
        return text.codePoints()
                .limit(MAX_REASON_CHARS)
                .map(c -> Character.isISOControl(c) ? ' ' : c)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }
}
