package io.trivet.settings;

import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * The address on which a node listens for HTTP, and its access rules.
 *
 * @param advertisedHost the host at which other machines reach this node
 * @param publicUrl overrides the URL that is built from the advertised host and the port
 * @param allowedHosts the names allowed in the Host header, besides IP addresses and {@code localhost}
 */
public record HttpListenerSettings(
        String host,
        int port,
        Optional<Integer> consulPort,
        String advertisedHost,
        Optional<URI> publicUrl,
        List<String> allowedHosts,
        Optional<HttpsSettings> https) {

    public static final int USUAL_CONSUL_PORT = 8500;

    private static final List<String> WILDCARD_ADDRESSES = List.of("0.0.0.0", "::", "[::]");

    private static final Setting<String> HTTP_HOST = Setting.of(
            "HTTP_HOST",
            SettingType.TEXT,
            "127.0.0.1",
            "The address that HTTP listens on. The default allows only this machine; `0.0.0.0` allows all.");
    private static final Setting<Integer> HTTP_PORT =
            Setting.of("HTTP_PORT", SettingType.PORT_OR_ANY, "8000", "The port that HTTP listens on.");
    private static final Setting<Optional<Integer>> CONSUL_PORT = Setting.optional(
            "CONSUL_PORT",
            SettingType.PORT,
            "A second port, such as 8500, for [the keys and sessions of Consul's API](consul.md). Off by default.");
    private static final Setting<Optional<URI>> PUBLIC_URL = Setting.optional(
            "PUBLIC_URL",
            SettingType.URL,
            "The URL at which clients reach this node, if it differs from its host and port.");

    private static final Setting<List<String>> ALLOWED_HOSTS = Setting.of(
            "ALLOWED_HOSTS",
            SettingType.listOf(SettingType.TEXT),
            "localhost",
            "The names allowed in the `Host` header, besides IP addresses; `*` allows all. This"
                    + " protects against DNS rebinding.");

    public static final SettingGroup GROUP = new SettingGroup(
            "HTTP",
            List.of(HTTP_HOST, HTTP_PORT, CONSUL_PORT, PUBLIC_URL, ALLOWED_HOSTS),
            List.of(new SettingGroup.Rule(
                    List.of(HTTP_PORT, CONSUL_PORT),
                    given -> !given.get(CONSUL_PORT).equals(Optional.of(given.get(HTTP_PORT))),
                    "CONSUL_PORT must differ from HTTP_PORT")));

    /**
     * @param clusterHost the host to advertise if HTTP listens on a wildcard address
     */
    public static HttpListenerSettings read(Configuration configuration, String clusterHost) {
        String host = configuration.get(HTTP_HOST);
        return new HttpListenerSettings(
                host,
                configuration.get(HTTP_PORT),
                configuration.get(CONSUL_PORT),
                WILDCARD_ADDRESSES.contains(host) ? clusterHost : host,
                configuration.get(PUBLIC_URL),
                configuration.get(ALLOWED_HOSTS),
                HttpsSettings.read(configuration));
    }

    /** The URL that this node advertises to clients. */
    public String url(int actualPort) {
        return publicUrl.map(URI::toString).orElse(url(advertisedHost, actualPort));
    }

    /** The URL at which this node reaches itself. In a container, the advertised URL may not work for that. */
    public String localUrl(int actualPort) {
        return url(WILDCARD_ADDRESSES.contains(host) ? "127.0.0.1" : host, actualPort);
    }

    private String url(String host, int port) {
        boolean needsBrackets = host.contains(":") && !host.startsWith("[");
        return (https.isPresent() ? "https://" : "http://") + (needsBrackets ? "[" + host + "]" : host) + ":" + port;
    }
}
