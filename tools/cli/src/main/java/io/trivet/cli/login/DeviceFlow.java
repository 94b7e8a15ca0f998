package io.trivet.cli.login;

import io.trivet.auth.StoredToken;
import io.trivet.cli.terminal.CliFailure;
import io.trivet.cli.terminal.StandardStreams;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Base64;
import java.util.concurrent.TimeUnit;

/** Lets a person confirm a sign-in in a browser on any machine (RFC 8628). */
public final class DeviceFlow {
    private static final String GRANT = "urn:ietf:params:oauth:grant-type:device_code";
    private static final long MAX_WAIT_SECONDS = 1_800;
    private static final long POLL_SECONDS = 5;

    private DeviceFlow() {}

    public static Login run(Vertx vertx, JsonObject settings, StandardStreams streams) {
        ProviderClient provider = new ProviderClient(settings);
        // If a client must use PKCE, as the console's should, Keycloak demands it for this flow too.
        String verifier = StoredToken.randomToken();
        String challenge = Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(StoredToken.hash(verifier).array());
        JsonObject device = provider.requireSuccess(provider.post(
                "device_authorization_endpoint",
                JsonObject.of(
                        "scope",
                        settings.getString("scope"),
                        "code_challenge",
                        challenge,
                        "code_challenge_method",
                        "S256")));
        streams.tell("Open " + device.getString("verification_uri_complete", device.getString("verification_uri"))
                + " and confirm the code " + device.getString("user_code") + ".");

        JsonObject poll = JsonObject.of(
                "grant_type", GRANT, "device_code", device.getString("device_code"), "code_verifier", verifier);
        Instant end = Instant.now().plusSeconds(MAX_WAIT_SECONDS);
        long pause = Math.max(1, ProviderClient.number(device, "interval", POLL_SECONDS));
        while (Instant.now().plusSeconds(pause).isBefore(end)) {
            vertx.timer(pause, TimeUnit.SECONDS).await();
            JsonObject response = provider.post("token_endpoint", poll);
            if ("slow_down".equals(response.getString("error"))) {
                pause += POLL_SECONDS;
            } else if (!"authorization_pending".equals(response.getString("error"))) {
                return provider.toLogin(response, "");
            }
        }
        throw new CliFailure(CliFailure.NOT_DONE, "The code was not confirmed in time. Run 'trivet login' again.");
    }
}
