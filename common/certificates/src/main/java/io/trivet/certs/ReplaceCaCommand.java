package io.trivet.certs;

import java.io.IOException;
import java.nio.file.Files;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The files of each step work with those of the step before. An interrupted step can be repeated. */
@Command(
        name = "replace-ca",
        description = {
            "Replaces the authority and all keys without downtime.",
            "Use it if the authority expires, ca.key is lost, or any key was stolen.",
            "After each step, copy the directories to their machines.",
            "",
            "  prepare  Creates a new authority and adds it to every ca.crt.",
            "  switch   Replaces ca.key and all other keys and certificates.",
            "  finish   Removes the old authority from every ca.crt.",
            ""
        },
        footer = "  ${COMMAND-FULL-NAME} prepare --out certs")
final class ReplaceCaCommand extends CertsSubcommand {
    @Parameters(paramLabel = "STEP", description = "prepare, switch or finish.")
    private String step;

    @Mixin
    private Lifetime lifetime;

    @Override
    void run(AuthorityDirectory directory) {
        Runnable change = switch (step) {
            case "prepare" -> () -> prepare(directory);
            case "switch" -> () -> switchKeys(directory);
            case "finish" -> () -> finish(directory);
            default ->
                throw new IllegalArgumentException("Unknown step '" + step + "'. Use prepare, switch or finish.");
        };
        directory.requireAuthority().whileLocked(change);
    }

    private void prepare(AuthorityDirectory directory) {
        if (Files.notExists(directory.nextKeyFile())) {
            CertificateAuthority next = CertificateAuthority.create();
            List<X509Certificate> both = new ArrayList<>(directory.trusted());
            both.add(next.certificate());
            PemStorage.writeCertificates(directory.trustedFile(), both);
            PemStorage.writeKey(directory.nextKeyFile(), next.key());
        }
        List<X509Certificate> trusted = directory.trusted();
        directory.ownCertificates().forEach(stored -> stored.changeTrust(trusted, List.of()));
        print("Step 1 of 3 is done: every ca.crt holds the old and the new authority.");
        print("Give %s to all HTTPS clients.", directory.trustedFile());
        printNextStep("switch");
    }

    private void switchKeys(AuthorityDirectory directory) {
        List<X509Certificate> trusted = directory.trusted();
        List<StoredCertificate> certificates = directory.ownCertificates();
        if (trusted.size() == 1
                || !certificates.stream().allMatch(stored -> stored.trusted().containsAll(trusted))) {
            throw missingStep("prepare");
        }
        if (Files.exists(directory.nextKeyFile())) {
            activateNextKey(directory);
        }
        CertificateAuthority authority = directory.authority();
        // This includes certificates of the new authority: "renew" may have issued them for old keys.
        for (StoredCertificate stored : certificates) {
            report("Replaced", stored.directory(), stored.renewWithNewKey(authority, lifetime.get()));
        }
        print("Step 2 of 3 is done: the new authority has signed all certificates.");
        printNextStep("finish");
    }

    private static void activateNextKey(AuthorityDirectory directory) {
        PemStorage.writeKey(
                directory.keyFile(),
                directory.authorityOf(directory.nextKeyFile()).key());
        try {
            Files.delete(directory.nextKeyFile());
        } catch (IOException e) {
            throw CertsException.cannot("delete", directory.nextKeyFile(), e);
        }
    }

    private void finish(AuthorityDirectory directory) {
        if (Files.exists(directory.nextKeyFile())) {
            throw missingStep("switch");
        }
        List<X509Certificate> current = List.of(directory.authority().certificate());
        List<X509Certificate> old = new ArrayList<>(directory.trusted());
        old.removeAll(current);
        if (old.isEmpty()) {
            throw missingStep("prepare");
        }
        List<StoredCertificate> certificates = directory.ownCertificates();
        if (certificates.stream().anyMatch(stored -> stored.isSignedByOneOf(old))) {
            throw missingStep("switch");
        }
        certificates.forEach(stored -> stored.changeTrust(current, old));
        PemStorage.writeCertificates(directory.trustedFile(), current);
        print("Step 3 of 3 is done: the old authority is removed from every ca.crt.");
        print("Copy the directories to their machines, and give %s to all HTTPS clients.", directory.trustedFile());
        print("If a key was stolen, restart the nodes one by one to close the connections that are still open.");
    }

    private void printNextStep(String next) {
        print("Copy the directories to their machines, and reload PostgreSQL if it uses them.");
        print("When every node has logged that it reloaded its files, run:%n  %s", commandFor("replace-ca " + next));
    }

    private CertsException missingStep(String missing) {
        return new CertsException("The step '%s' is not due. Nothing was changed. To replace the authority, run: %s"
                .formatted(step, commandFor("replace-ca " + missing)));
    }
}
