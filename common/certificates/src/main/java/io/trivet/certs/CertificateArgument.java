package io.trivet.certs;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bouncycastle.util.IPAddress;

/** Parses and checks an argument of the form {@code [TYPE:]NAME[=HOST,...]}. */
final class CertificateArgument {
    private static final Pattern ARGUMENT = Pattern.compile("(?s)(?:(node|server|client):)?([^=]*)(?:=(.*))?");
    private static final Pattern NAME = Pattern.compile("(?!.*\\.(crt|key)$)[A-Za-z0-9][\\w.@-]{0,63}");
    private static final Pattern DNS_NAME =
            Pattern.compile("(?=.{1,253}$)(\\*\\.)?(\\w[\\w-]{0,62}\\.)*\\w[\\w-]{0,62}");
    private static final Pattern DOTTED_NUMBERS = Pattern.compile("\\d+\\.[\\d.]+");

    private CertificateArgument() {}

    static boolean isName(String text) {
        return NAME.matcher(text).matches();
    }

    /**
     * @param sharedHosts hosts for all certificates except those of clients
     * @throws IllegalArgumentException with a message for the user
     */
    static CertificateProfile parse(String argument, CertificateProfile.Type defaultType, List<String> sharedHosts) {
        Matcher parts = ARGUMENT.matcher(argument);
        if (!parts.matches() || !isName(parts.group(2))) {
            throw new IllegalArgumentException("'" + argument + "' is not a valid name."
                    + " Write it like w1, w1=10.0.0.1, server:db1 or client:alice.");
        }
        CertificateProfile.Type type = parts.group(1) == null
                ? defaultType
                : CertificateProfile.Type.valueOf(parts.group(1).toUpperCase(Locale.ROOT));
        String name = parts.group(2);
        List<String> ownHosts =
                parts.group(3) == null ? List.of() : List.of(parts.group(3).split(",", -1));
        if (type == CertificateProfile.Type.CLIENT) {
            if (!ownHosts.isEmpty()) {
                throw new IllegalArgumentException("The client certificate " + name + " cannot have hosts.");
            }
            return CertificateProfile.of(type, name);
        }
        List<String> hosts = Stream.of(List.of(name), ownHosts, sharedHosts)
                .flatMap(List::stream)
                .toList();
        hosts.forEach(host -> checkHost(host, type));
        return CertificateProfile.of(type, name).plusHosts(hosts);
    }

    private static void checkHost(String host, CertificateProfile.Type type) {
        boolean isDnsName = DNS_NAME.matcher(host).matches()
                && !DOTTED_NUMBERS.matcher(host).matches();
        if (!isDnsName && !IPAddress.isValid(host)) {
            throw new IllegalArgumentException(
                    "'" + host + "' is not a host name or an IP address. Write it without a scheme or port.");
        }
        if (type != CertificateProfile.Type.NODE && host.equalsIgnoreCase(CertificateProfile.NODE_NAME)) {
            throw new IllegalArgumentException("Only a node certificate can have the name " + host + ".");
        }
    }
}
