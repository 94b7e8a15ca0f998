package io.trivet.tls;

import io.trivet.settings.InvalidSettingsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The PEM files for one use of TLS.
 *
 * @param setting the name of the setting that points to the files, for messages and metrics
 * @param authorities the certificates that the other side must chain to; without them, nobody is trusted
 * @param certificate this node's certificate, followed by any intermediate certificates
 */
public record TlsFiles(String setting, Optional<Path> authorities, Optional<Path> certificate, Optional<Path> key) {
    public TlsFiles {
        if (certificate.isPresent() != key.isPresent()) {
            throw new IllegalArgumentException("a certificate and its key must be given together");
        }
    }

    /** The files of a certificate directory, which has the layout of a cert-manager Secret. */
    public static TlsFiles directory(String setting, Path directory) {
        return new TlsFiles(
                setting,
                Optional.of(directory.resolve("ca.crt")),
                Optional.of(directory.resolve("tls.crt")),
                Optional.of(directory.resolve("tls.key")));
    }

    /** Explains a common mistake: the setting names the directory with the certificates of all nodes. Blocks. */
    void rejectParentDirectory() {
        certificate
                .filter(Files::notExists)
                .filter(TlsFiles::existsInSubdirectory)
                .ifPresent(missing -> {
                    throw new InvalidSettingsException(
                            List.of(setting + ": " + missing + " does not exist. Use the node's directory, such as "
                                    + missing.resolveSibling("w1") + "."));
                });
    }

    private static boolean existsInSubdirectory(Path file) {
        return Stream.ofNullable(file.toAbsolutePath().getParent().toFile().listFiles())
                .flatMap(Stream::of)
                .anyMatch(directory -> Files.exists(directory.toPath().resolve(file.getFileName())));
    }

    List<Path> all() {
        return Stream.of(authorities, certificate, key)
                .flatMap(Optional::stream)
                .toList();
    }
}
