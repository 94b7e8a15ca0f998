package io.trivet.transport.cluster;

import io.trivet.settings.Configuration;
import io.trivet.settings.InvalidSettingsException;
import io.trivet.settings.Setting;
import io.trivet.settings.SettingGroup;
import io.trivet.settings.SettingType;
import io.trivet.tls.DnsNames;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The settings for mutual TLS between nodes.
 *
 * @param certificates the certificate directory; TLS is on if it is present
 * @param certificateName the DNS name that marks a certificate as a node's
 * @param turnedOff whether the operator accepts unprotected ports beyond loopback
 */
public record ClusterTlsSettings(Optional<Path> certificates, String certificateName, boolean turnedOff) {
    public static final ClusterTlsSettings DEFAULT =
            new ClusterTlsSettings(Optional.empty(), DnsNames.DEFAULT_NODE_NAME, false);

    static final Setting<Optional<Path>> CLUSTER_CERTS = Setting.optional(
            "CLUSTER_CERTS",
            SettingType.PATH,
            "A directory with `ca.crt`, `tls.crt` and `tls.key`. It turns on mutual TLS between nodes."
                    + " Changed files apply without a restart.");
    static final Setting<String> CLUSTER_CERT_NAME = Setting.of(
            "CLUSTER_CERT_NAME",
            SettingType.TEXT.where(name -> name.matches("[A-Za-z0-9._-]+"), "a DNS name without wildcards"),
            DEFAULT.certificateName(),
            "Only certificates with this DNS name may join. Clusters that share an authority need different names.");
    static final Setting<Mode> CLUSTER_TLS = Setting.of(
            "CLUSTER_TLS",
            SettingType.oneOf(Mode.class),
            "auto",
            "With `auto`, a `CLUSTER_HOST` beyond loopback needs `CLUSTER_CERTS`. With `off`, anyone who reaches"
                    + " the cluster ports can read and change all data.");
    static final SettingGroup.Rule ON_OR_OFF = new SettingGroup.Rule(
            List.of(CLUSTER_CERTS, CLUSTER_TLS),
            settings -> settings.get(CLUSTER_CERTS).isEmpty() || settings.get(CLUSTER_TLS) != Mode.OFF,
            "CLUSTER_TLS=off contradicts CLUSTER_CERTS. Remove one of the two settings.");

    enum Mode {
        AUTO,
        OFF
    }

    static ClusterTlsSettings read(Configuration configuration) {
        return new ClusterTlsSettings(
                configuration.get(CLUSTER_CERTS),
                configuration.get(CLUSTER_CERT_NAME),
                configuration.get(CLUSTER_TLS) == Mode.OFF);
    }

    public boolean isEnabled() {
        return certificates.isPresent();
    }

    /** @throws InvalidSettingsException if listening on this address would expose unprotected ports by accident */
    void checkProtects(AdvertisedAddress address) {
        if (!isEnabled() && !turnedOff && !address.isLoopback()) {
            throw new InvalidSettingsException(List.of("CLUSTER_HOST has the address " + address.text()
                    + ", which other machines can reach, so this node needs certificates. Create them with"
                    + " `trivet certs create --out certs c1 w1 w2 w3`. Then set CLUSTER_CERTS to this node's directory,"
                    + " such as certs/w1. If you trust everyone on the network, set CLUSTER_TLS=off instead."));
        }
    }
}
