package io.trivet.certs;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "renew",
        description = {
            "Renews certificates, and keeps their names, hosts and keys.",
            "Running nodes load the new files without a restart."
        },
        footer = {"  ${COMMAND-FULL-NAME}", "  ${COMMAND-FULL-NAME} --within 90", "  ${COMMAND-FULL-NAME} --new-keys w1"
        })
final class RenewCertsCommand extends CertsSubcommand {
    @Parameters(paramLabel = "NAME", description = "The certificates to renew. Default: all.")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--within",
            paramLabel = "DAYS",
            converter = Days.class,
            description = "Renews only certificates that expire within this time.")
    private Optional<Duration> within = Optional.empty();

    @Option(
            names = "--new-keys",
            description = "Also replaces the keys. The old keys stay valid; if one was stolen, use replace-ca.")
    private boolean newKeys;

    @Mixin
    private Lifetime lifetime;

    @Override
    void run(AuthorityDirectory directory) {
        directory.requireAuthority().whileLocked(() -> renewAll(directory));
    }

    private void renewAll(AuthorityDirectory directory) {
        CertificateAuthority authority = directory.authority();
        boolean changed = false;
        for (StoredCertificate stored : selected(directory)) {
            if (within.map(stored::expiresWithin).orElse(true)) {
                X509Certificate renewed = newKeys
                        ? stored.renewWithNewKey(authority, lifetime.get())
                        : stored.renew(authority, stored.profile(), lifetime.get());
                report("Renewed", stored.directory(), renewed);
                changed = true;
            } else {
                report("Kept", stored.directory(), stored.certificate());
            }
        }
        print(
                changed
                        ? "%nCopy the directories to their machines. Nodes need no restart; PostgreSQL needs a reload."
                        : "Nothing to renew.");
        warnIfExpiring(authority, lifetime.get());
    }

    private List<StoredCertificate> selected(AuthorityDirectory directory) {
        if (names.isEmpty()) {
            return directory.ownCertificates();
        }
        return names.stream().distinct().map(name -> find(directory, name)).toList();
    }

    private StoredCertificate find(AuthorityDirectory directory, String name) {
        return directory
                .findOwn(name)
                .orElseThrow(() -> new CertsException("No certificate is named " + name
                        + ". Nothing was renewed. To see the names, run: " + commandFor("list")));
    }
}
