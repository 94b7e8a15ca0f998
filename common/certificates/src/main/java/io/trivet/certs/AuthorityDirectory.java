package io.trivet.certs;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The files of a certificate authority, with a subdirectory for each certificate. While the authority is being
 * replaced, {@code ca.crt} holds the old and the new authority, and {@code ca.key} decides which of them signs.
 */
record AuthorityDirectory(Path path) {
    Path trustedFile() {
        return path.resolve(IssuedCertificate.TRUSTED_FILE);
    }

    Path keyFile() {
        return path.resolve("ca.key");
    }

    /** Holds the key of an authority that must not sign yet, because some nodes may not trust it. */
    Path nextKeyFile() {
        return path.resolve("ca-next.key");
    }

    AuthorityDirectory createIfMissing() {
        try {
            if (!Files.isDirectory(path)) {
                Files.createDirectories(path);
            }
            return this;
        } catch (IOException e) {
            throw CertsException.cannot("create", path, e);
        }
    }

    AuthorityDirectory requireAuthority() {
        if (Files.notExists(trustedFile())) {
            throw new CertsException(
                    trustedFile() + " does not exist. Choose the directory with --out, or run 'create' first.");
        }
        return this;
    }

    /** Keeps other processes out. Two of them could otherwise create two authorities and mix their files. */
    void whileLocked(Runnable change) {
        try (FileChannel lock =
                FileChannel.open(path.resolve(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            if (lock.tryLock() == null) {
                throw new CertsException("Another command is changing " + path + ". Nothing was changed. Try again.");
            }
            change.run();
        } catch (IOException e) {
            throw CertsException.cannot("write to", path, e);
        }
    }

    CertificateAuthority createAuthority() {
        if (Files.exists(keyFile()) || !certificates().isEmpty()) {
            throw new CertsException(path + " has keys or certificates, but no ca.crt. Nothing was changed."
                    + " Restore ca.crt and ca.key, or choose a new directory with --out.");
        }
        hideKeysFromGit();
        CertificateAuthority authority = CertificateAuthority.create();
        PemStorage.writeKey(keyFile(), authority.key());
        PemStorage.writeCertificates(trustedFile(), List.of(authority.certificate()));
        return authority;
    }

    /** Appends patterns instead of ignoring everything, because the directory may hold other files of the user. */
    private void hideKeysFromGit() {
        Path file = path.resolve(".gitignore");
        try {
            String start = Files.exists(file) ? "\n" : "/.gitignore\n";
            Files.writeString(
                    file,
                    start + "/.lock\n.*.tmp\n*.crt\n*.key\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw CertsException.cannot("write", file, e);
        }
    }

    List<X509Certificate> trusted() {
        return PemStorage.readCertificates(trustedFile());
    }

    /** Returns the authority that signs new certificates. */
    CertificateAuthority authority() {
        if (Files.notExists(keyFile())) {
            throw new CertsException(keyFile() + " does not exist, so no certificate can be signed."
                    + " Put it back. If it is lost, see 'replace-ca --help'.");
        }
        return authorityOf(keyFile());
    }

    CertificateAuthority authorityOf(Path keyFile) {
        PrivateKey key = PemStorage.readKey(keyFile);
        X509Certificate certificate = trusted().stream()
                .filter(candidate -> CertificateAuthority.isKeyOf(key, candidate))
                .findFirst()
                .orElseThrow(() -> new CertsException(
                        keyFile + " does not match " + trustedFile() + ". Restore the matching file."));
        if (certificate.getNotAfter().toInstant().isBefore(Instant.now())) {
            throw new CertsException("The authority in " + path + " has expired. See 'replace-ca --help'.");
        }
        return new CertificateAuthority(certificate, key);
    }

    /** Returns all certificates, sorted by name. */
    List<StoredCertificate> certificates() {
        try (Stream<Path> entries = Files.list(path)) {
            // Skips entries such as lost+found.
            return entries.filter(entry ->
                            CertificateArgument.isName(entry.getFileName().toString()))
                    .sorted()
                    .flatMap(entry -> StoredCertificate.find(entry).stream())
                    .toList();
        } catch (IOException e) {
            throw CertsException.cannot("read", path, e);
        }
    }

    /** Omits the certificates of other authorities, which no command changes. */
    List<StoredCertificate> ownCertificates() {
        List<X509Certificate> trusted = trusted();
        return certificates().stream()
                .filter(stored -> stored.isSignedByOneOf(trusted))
                .toList();
    }

    Optional<StoredCertificate> findOwn(String name) {
        Optional<StoredCertificate> found = StoredCertificate.find(path.resolve(name));
        if (found.isPresent() && !found.get().isSignedByOneOf(trusted())) {
            throw new CertsException("Another authority signed " + path.resolve(name)
                    + ", so it was not changed. To replace it, delete the directory and run 'create'.");
        }
        return found;
    }
}
