package io.trivet.cli.login;

import io.vertx.core.json.JsonObject;

/**
 * The tokens of one sign-in.
 *
 * @param provider the settings of a {@link ProviderClient}
 * @param refreshToken empty if the provider has given none
 * @param renewAt the middle of the access token's life, in epoch milliseconds
 */
public record Login(JsonObject provider, String accessToken, String refreshToken, long renewAt, long expiresAt) {
    static Login of(JsonObject json) {
        return new Login(
                json.getJsonObject("provider"),
                json.getString("access_token"),
                json.getString("refresh_token"),
                json.getLong("renew_at"),
                json.getLong("expires_at"));
    }

    JsonObject toJson() {
        return JsonObject.of("provider", provider, "access_token", accessToken, "refresh_token", refreshToken)
                .put("renew_at", renewAt)
                .put("expires_at", expiresAt);
    }

    boolean needsRenewal() {
        return System.currentTimeMillis() >= renewAt;
    }

    boolean hasExpired() {
        return System.currentTimeMillis() >= expiresAt;
    }
}
