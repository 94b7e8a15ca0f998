package io.trivet.local.cluster;

import io.trivet.local.tools.UserError;
import java.util.Locale;
import java.util.stream.Stream;

/** The value of {@code --tls}: the ports of a local cluster that use TLS. */
public enum TlsMode {
    OFF,
    /** The cluster ports. */
    CLUSTER,
    /** The cluster ports, and HTTPS with a token. */
    ALL;

    public static TlsMode parse(String text) {
        return Stream.of(values())
                .filter(mode -> mode.text().equals(text))
                .findFirst()
                .orElseThrow(() -> UserError.usage("--tls needs off, cluster or all, not '" + text + "'."));
    }

    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    boolean usesHttps() {
        return this == ALL;
    }
}
