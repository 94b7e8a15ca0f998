package io.trivet.oidc;

import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import io.trivet.auth.OidcProvider;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemTrustOptions;
import java.net.URI;
import java.text.ParseException;
import java.util.concurrent.TimeUnit;

/** Downloads a provider's public keys from the address in its discovery document. Follows no redirects. */
record OidcDiscovery(Vertx vertx, OidcProvider settings, long timeoutMillis) {
    private static final int MAX_DOCUMENT_BYTES = 256 << 10;
    private static final int MIN_RSA_BITS = 2_048;

    /** Each download has its own client. So a renewed OIDC_CA takes effect, and no connection outlives the timeout. */
    Future<JWKSet> downloadKeys() {
        HttpClientOptions options =
                new HttpClientOptions().setSsl(true).setVerifyHost(true).setConnectTimeout((int) timeoutMillis);
        settings.authorities()
                .ifPresent(file -> options.setTrustOptions(
                        new PemTrustOptions().addCertPath(file.toAbsolutePath().toString())));
        HttpClient client = vertx.httpClientBuilder()
                .with(options)
                // The request reports a reset connection. Without a handler, Vert.x would also log an error.
                .withConnectHandler(connection -> connection.exceptionHandler(broken -> {}))
                .build();
        return Future.succeededFuture(settings.issuer().toString().replaceFirst("/$", ""))
                .compose(issuer -> get(client, issuer + "/.well-known/openid-configuration"))
                .compose(document -> get(client, keysUrl(new JsonObject(document))))
                .compose(document -> vertx.executeBlocking(() -> parseKeys(document), false))
                .timeout(timeoutMillis, TimeUnit.MILLISECONDS)
                .andThen(done -> client.close());
    }

    private String keysUrl(JsonObject document) {
        String issuer = document.getString("issuer");
        if (!settings.issuer().toString().equals(issuer)) {
            throw new IllegalArgumentException(
                    "the provider's issuer is " + issuer + ", which differs from the configured issuer");
        }
        URI url = URI.create(document.getString("jwks_uri", ""));
        boolean downgrades = settings.issuer().getScheme().equals("https") && !"https".equals(url.getScheme());
        if (!OidcProvider.isSecure(url) || downgrades) {
            throw new IllegalArgumentException("the provider's jwks_uri '" + url + "' is not an https URL");
        }
        return url.toString();
    }

    private static Future<Buffer> get(HttpClient client, String url) {
        return client.request(new RequestOptions().setAbsoluteURI(url).setFollowRedirects(false))
                .compose(request -> request.send().compose(response -> readBody(response, url)));
    }

    private static Future<Buffer> readBody(HttpClientResponse response, String url) {
        Promise<Buffer> result = Promise.promise();
        Buffer body = Buffer.buffer();
        response.exceptionHandler(result::tryFail).endHandler(ended -> result.tryComplete(body));
        response.handler(chunk -> {
            if (body.length() + chunk.length() > MAX_DOCUMENT_BYTES) {
                result.tryFail(url + " sent more than " + MAX_DOCUMENT_BYTES + " bytes");
            } else {
                body.appendBuffer(chunk);
            }
        });
        if (response.statusCode() != 200) {
            result.tryFail(url + " answered with status " + response.statusCode());
        }
        return result.future();
    }

    private static JWKSet parseKeys(Buffer document) throws ParseException {
        return new JWKSet(JWKSet.parse(document.toString()).getKeys().stream()
                .filter(key -> key instanceof ECKey || key instanceof RSAKey && key.size() >= MIN_RSA_BITS)
                .map(JWK::toPublicJWK)
                .toList());
    }
}
