package io.trivet.settings;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The settings of a node that serves HTTPS. */
public record HttpsSettings(Path directory, ClientCertificates clientCertificates) {
    public static final Setting<Optional<Path>> HTTP_CERTS = Setting.optional(
            "HTTP_CERTS",
            SettingType.PATH,
            "A directory with `tls.crt`, `tls.key` and `ca.crt`. If set, `HTTP_PORT` serves only HTTPS."
                    + " Changed files take effect without a restart.");
    private static final Setting<ClientCertificates> HTTP_CLIENT_CERTS = Setting.of(
            "HTTP_CLIENT_CERTS",
            SettingType.oneOf(ClientCertificates.class),
            "off",
            "Whether clients may or must present a certificate that chains to `ca.crt`. Health checks never need one.");
    private static final SettingGroup.Rule CLIENT_CERTS_NEED_HTTPS = new SettingGroup.Rule(
            List.of(HTTP_CERTS, HTTP_CLIENT_CERTS),
            settings ->
                    settings.get(HTTP_CERTS).isPresent() || settings.get(HTTP_CLIENT_CERTS) == ClientCertificates.OFF,
            "HTTP_CLIENT_CERTS needs HTTPS. Set HTTP_CERTS to a directory with tls.crt, tls.key and ca.crt.");

    public static final SettingGroup GROUP =
            new SettingGroup("HTTPS", List.of(HTTP_CERTS, HTTP_CLIENT_CERTS), List.of(CLIENT_CERTS_NEED_HTTPS));

    /** Says whether a node asks its HTTP clients for a certificate. */
    public enum ClientCertificates {
        OFF,
        OPTIONAL,
        REQUIRED
    }

    /** Returns nothing if the node serves plain HTTP. */
    static Optional<HttpsSettings> read(Configuration configuration) {
        return configuration
                .get(HTTP_CERTS)
                .map(directory -> new HttpsSettings(directory, configuration.get(HTTP_CLIENT_CERTS)));
    }

    public boolean asksForClientCertificates() {
        return clientCertificates != ClientCertificates.OFF;
    }

    public boolean requiresClientCertificates() {
        return clientCertificates == ClientCertificates.REQUIRED;
    }
}
