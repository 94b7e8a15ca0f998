package io.trivet.certs;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "create",
        description = {
            "Creates the authority and the certificates that are missing.",
            "You can run it again to add names or hosts. It never replaces a key."
        },
        footer = {
            "  ${COMMAND-FULL-NAME} c1 w1 w2 w3",
            "  ${COMMAND-FULL-NAME} w4=10.0.0.4,w4.example.com --host trivet.example.com",
            "  ${COMMAND-FULL-NAME} server:db1=db1.example.com client:alice"
        })
final class CreateCertsCommand extends CertsSubcommand {
    @Parameters(
            arity = "1..*",
            paramLabel = "[TYPE:]NAME[=HOSTS]",
            description = "A certificate, with further host names or IP addresses that clients connect to.")
    private List<String> arguments;

    @Option(
            names = "--type",
            paramLabel = "TYPE",
            description = "The type of names without one: node (default), server (for PostgreSQL) or client.")
    private CertificateProfile.Type type = CertificateProfile.Type.NODE;

    @Option(
            names = "--host",
            paramLabel = "HOSTS",
            split = ",",
            hideParamSyntax = true,
            description = "Further hosts for all nodes and servers in this command, separated by commas.")
    private List<String> hosts = new ArrayList<>();

    @Option(
            names = "--renew-within",
            paramLabel = "DAYS",
            converter = Days.class,
            description = "Also renews the named certificates if they expire within this time.")
    private Duration renewWithin = Duration.ZERO;

    @Mixin
    private Lifetime lifetime;

    @Override
    void run(AuthorityDirectory directory) {
        List<CertificateProfile> wanted = arguments.stream()
                .map(argument -> CertificateArgument.parse(argument, type, hosts))
                .toList();
        directory.createIfMissing().whileLocked(() -> createAll(directory, wanted));
    }

    private void createAll(AuthorityDirectory directory, List<CertificateProfile> wanted) {
        if (Files.notExists(directory.trustedFile())) {
            report(
                    "Created",
                    directory.trustedFile(),
                    directory.createAuthority().certificate());
        }
        CertificateAuthority authority = directory.authority();
        Map<CertificateProfile.Type, Path> examples = new EnumMap<>(CertificateProfile.Type.class);
        for (CertificateProfile profile : wanted) {
            directory
                    .findOwn(profile.name())
                    .ifPresentOrElse(
                            stored -> update(stored, authority, profile),
                            () -> examples.putIfAbsent(profile.type(), create(directory, authority, profile)));
        }
        if (!examples.isEmpty()) {
            print("%nNext steps:");
            examples.forEach((created, example) -> print(usageOf(created), example));
            print(
                    "- Keep %s secret, and give it to no node. You need it to add and renew certificates.",
                    directory.keyFile());
            print("- Before the certificates expire, run: %s", commandFor("renew"));
        }
        warnIfExpiring(authority, lifetime.get());
    }

    private Path create(AuthorityDirectory directory, CertificateAuthority authority, CertificateProfile profile) {
        Path target = directory.path().resolve(profile.name());
        if (Files.exists(target.resolve(IssuedCertificate.KEY_FILE))) {
            throw new CertsException(
                    target + " has a key but no certificate, and was not changed. Delete its tls.key, then try again.");
        }
        IssuedCertificate issued = authority.issue(profile, lifetime.get());
        new IssuedCertificate(issued.certificate(), issued.key(), directory.trusted()).writeTo(target);
        report("Created", target, issued.certificate());
        return target;
    }

    private void update(StoredCertificate stored, CertificateAuthority authority, CertificateProfile wanted) {
        CertificateProfile existing = stored.profile();
        if (existing.type() != wanted.type()) {
            throw new CertsException("%s is a %s certificate, and was not changed. Choose another name for the %s."
                    .formatted(stored.directory(), existing.type(), wanted.type()));
        }
        CertificateProfile merged = existing.plusHosts(wanted.hosts());
        if (!merged.equals(existing)) {
            report("Added hosts to", stored.directory(), stored.renew(authority, merged, lifetime.get()));
        } else if (stored.expiresWithin(renewWithin)) {
            report("Renewed", stored.directory(), stored.renew(authority, existing, lifetime.get()));
        } else {
            report("Kept", stored.directory(), stored.certificate());
        }
    }

    private static String usageOf(CertificateProfile.Type type) {
        return switch (type) {
            case NODE -> """
                    - Copy each node's directory to its machine. To turn on cluster TLS and HTTPS, set for example:
                        TRIVET_CLUSTER_CERTS=%1$s TRIVET_HTTP_CERTS=%1$s""";
            case SERVER -> """
                    - Give PostgreSQL the files in %1$s, and set ssl, ssl_cert_file and ssl_key_file.
                      Start its worker with TRIVET_POSTGRES_CA=%1$s/ca.crt""";
            case CLIENT -> """
                    - Give each client its directory. For example:
                        curl --cacert %1$s/ca.crt --cert %1$s/tls.crt --key %1$s/tls.key https://...""";
        };
    }
}
