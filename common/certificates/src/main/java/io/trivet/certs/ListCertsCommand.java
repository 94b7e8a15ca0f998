package io.trivet.certs;

import java.nio.file.Files;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;

@Command(
        name = "list",
        description = "Lists the certificates with their expiry dates and hosts.",
        footer = "  ${COMMAND-FULL-NAME} --out certs")
final class ListCertsCommand extends CertsSubcommand {
    private static final List<String> HEADER = List.of("NAME", "TYPE", "STATUS", "DAYS LEFT", "SIGNED BY", "HOSTS");

    @Override
    void run(AuthorityDirectory directory) {
        List<X509Certificate> trusted = directory.requireAuthority().trusted();
        List<List<String>> rows = new ArrayList<>(List.of(HEADER));
        trusted.forEach(authority -> rows.add(row(IssuedCertificate.TRUSTED_FILE, "authority", authority, List.of())));
        // On a node's machine, the user points this command at a single certificate directory.
        Optional<StoredCertificate> single = StoredCertificate.find(directory.path());
        single.map(List::of).orElseGet(directory::certificates).forEach(stored -> rows.add(row(stored)));
        printTable(rows);
        if (single.isEmpty() && trusted.size() > 1) {
            String step = Files.exists(directory.nextKeyFile()) ? "switch" : "finish";
            print("%nThe authority is being replaced. The next step is: %s", commandFor("replace-ca " + step));
        }
    }

    private static List<String> row(StoredCertificate stored) {
        Optional<CertificateProfile> profile = CertificateProfile.readFrom(stored.certificate());
        return row(
                String.valueOf(stored.directory().getFileName()),
                profile.map(known -> known.type().toString()).orElse("other"),
                stored.certificate(),
                profile.map(CertificateProfile::hosts).orElse(List.of()));
    }

    private static List<String> row(String name, String type, X509Certificate certificate, List<String> hosts) {
        long daysLeft = Duration.between(
                        Instant.now(), certificate.getNotAfter().toInstant())
                .toDays();
        return List.of(
                name,
                type,
                validity(certificate),
                Long.toString(Math.max(0, daysLeft)),
                certificate.getIssuerX500Principal().getName().replaceFirst("^CN=", ""),
                String.join(",", hosts).replace("0:0:0:0:0:0:0:1", "::1"));
    }

    private void printTable(List<List<String>> rows) {
        String format = IntStream.range(0, HEADER.size())
                .map(column -> rows.stream()
                        .mapToInt(row -> row.get(column).length())
                        .max()
                        .orElseThrow())
                .mapToObj(width -> "%-" + width + "s")
                .collect(Collectors.joining("  "));
        rows.forEach(row -> print("%s", format.formatted(row.toArray()).stripTrailing()));
    }
}
