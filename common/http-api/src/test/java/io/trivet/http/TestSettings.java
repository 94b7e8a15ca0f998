package io.trivet.http;

import io.trivet.auth.AuthSettings;
import io.trivet.http.backend.HttpApiSettings;
import io.trivet.http.backend.WatchSettings;
import io.trivet.settings.Configuration;
import io.trivet.settings.HttpListenerSettings;
import io.trivet.tls.DnsNames;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;

/** The default settings of the HTTP API, and variants of them. */
public final class TestSettings {
    private static final Configuration UNSET = Configuration.read(
            new JsonObject(),
            Map.of(),
            List.of(HttpApiSettings.GROUP, HttpListenerSettings.GROUP, AuthSettings.GROUP, WatchSettings.GROUP));

    public static final HttpApiSettings API =
            HttpApiSettings.read(UNSET, HttpListenerSettings.read(UNSET, "127.0.0.1"), DnsNames.DEFAULT_NODE_NAME);
    public static final WatchSettings WATCH = WatchSettings.read(UNSET);

    private TestSettings() {}

    public static HttpApiSettings with(HttpApiSettings.Sizes sizes) {
        return new HttpApiSettings(sizes, API.capacity(), API.timeouts(), API.access());
    }

    public static HttpApiSettings with(HttpApiSettings.Capacity capacity) {
        return new HttpApiSettings(API.sizes(), capacity, API.timeouts(), API.access());
    }

    public static HttpApiSettings with(HttpApiSettings.Timeouts timeouts) {
        return new HttpApiSettings(API.sizes(), API.capacity(), timeouts, API.access());
    }

    public static HttpApiSettings withHost(String host) {
        HttpApiSettings.Access access = new HttpApiSettings.Access(API.access().auth(), "node", List.of(host), false);
        return new HttpApiSettings(API.sizes(), API.capacity(), API.timeouts(), access);
    }
}
