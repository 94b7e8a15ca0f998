package io.trivet.cli.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.trivet.cli.terminal.CliFailure;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.TrustManagerFactory;

/** Calls an OpenID Connect provider. Every method blocks, follows no redirect, and fails with a {@link CliFailure}. */
public final class ProviderClient {
    private static final long TIMEOUT_SECONDS = 10;
    private static final long USUAL_LIFETIME_SECONDS = 300;

    private final JsonObject settings;
    private final String issuer;
    private final HttpClient http;
    private final JsonObject discovery;

    /** @param settings {@code issuer}, {@code client_id}, {@code scope}, and optionally the path {@code cacert} */
    public ProviderClient(JsonObject settings) {
        this.settings = settings;
        this.issuer = settings.getString("issuer");
        HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
        if (settings.containsKey("cacert")) {
            builder.sslContext(trusting(Path.of(settings.getString("cacert"))));
        }
        this.http = builder.build();
        this.discovery = send(HttpRequest.newBuilder(
                URI.create(issuer.replaceFirst("/$", "") + "/.well-known/openid-configuration")));
        if (!issuer.equals(discovery.getString("issuer"))) {
            throw failure("has no discovery document with this issuer");
        }
    }

    Login renew(Login old) {
        if (old.refreshToken().isEmpty()) {
            throw failure("has given no refresh token, so OIDC_SCOPE may need offline_access");
        }
        JsonObject form = JsonObject.of("grant_type", "refresh_token", "refresh_token", old.refreshToken());
        return toLogin(post("token_endpoint", form), old.refreshToken());
    }

    /** Makes copies of the refresh token useless, if the provider supports that. */
    public void revoke(Login login) {
        if (discovery.containsKey("revocation_endpoint")
                && !login.refreshToken().isEmpty()) {
            requireSuccess(post("revocation_endpoint", JsonObject.of("token", login.refreshToken())));
        }
    }

    Login toLogin(JsonObject response, String oldRefreshToken) {
        if (!(requireSuccess(response).getValue("access_token") instanceof String token)) {
            throw failure("has sent no access token");
        }
        long now = System.currentTimeMillis();
        long lifetime = TimeUnit.SECONDS.toMillis(number(response, "expires_in", USUAL_LIFETIME_SECONDS));
        return new Login(
                settings,
                token,
                response.getString("refresh_token", oldRefreshToken),
                now + lifetime / 2,
                now + lifetime);
    }

    static long number(JsonObject json, String field, long fallback) {
        return json.getValue(field) instanceof Number number ? number.longValue() : fallback;
    }

    JsonObject requireSuccess(JsonObject response) {
        if (response.containsKey("error")) {
            throw failure(
                    "has refused the request: " + response.getString("error_description", response.getString("error")));
        }
        return response;
    }

    /** Also returns a response that has the field {@code error}. */
    JsonObject post(String endpoint, JsonObject form) {
        String url = discovery.getString(endpoint, "");
        if (!url.startsWith("https://") && !url.startsWith(issuer)) {
            throw failure("has no " + endpoint + " with HTTPS");
        }
        String body = form.copy().put("client_id", settings.getString("client_id")).stream()
                .map(field -> field.getKey() + "=" + URLEncoder.encode(String.valueOf(field.getValue()), UTF_8))
                .collect(Collectors.joining("&"));
        return send(HttpRequest.newBuilder(URI.create(url))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    private JsonObject send(HttpRequest.Builder request) {
        try {
            HttpResponse<String> response = http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                    .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .join();
            JsonObject json = new JsonObject(response.body().strip().startsWith("{") ? response.body() : "{}");
            if (response.statusCode() != 200 && !json.containsKey("error")) {
                throw failure("has answered with status " + response.statusCode());
            }
            return json;
        } catch (CompletionException unreachable) {
            throw failure(
                    unreachable.getCause() instanceof SSLHandshakeException refused
                            ? "has no trusted certificate (" + refused + "). If it has a private authority, give"
                                    + " that file to 'trivet login --provider-cacert'"
                            : "cannot be reached (" + unreachable.getCause() + ")");
        } catch (DecodeException invalid) {
            throw failure("has sent malformed JSON");
        }
    }

    private CliFailure failure(String problem) {
        return new CliFailure(
                CliFailure.NOT_DONE, "The provider " + issuer + " " + problem.replaceFirst("\\.$", "") + ".");
    }

    private static SSLContext trusting(Path authorities) {
        try (InputStream in = Files.newInputStream(authorities)) {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (Certificate each : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                store.setCertificateEntry("authority-" + store.size(), each);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (IOException | GeneralSecurityException failure) {
            throw CliFailure.usage("Cannot load the file of --provider-cacert (" + failure + ").");
        }
    }
}
