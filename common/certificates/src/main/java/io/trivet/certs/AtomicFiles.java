package io.trivet.certs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;

/** Replaces files, so that a concurrent reader sees either the old or the new content. */
public final class AtomicFiles {
    private AtomicFiles() {}

    /** @param permissions apply only to a new file, in the form {@code rw-r--r--} */
    public static void replace(Path file, String text, String permissions) throws IOException {
        Path directory = file.toAbsolutePath().getParent();
        Files.createDirectories(directory);
        // Only the owner can read a temporary file.
        Path temporary = Files.createTempFile(directory, ".", ".tmp");
        try {
            Files.writeString(temporary, text, StandardOpenOption.SYNC);
            setAccess(temporary, file, permissions);
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    /** A replaced file keeps its owner and permissions. Otherwise a renewal by root would lock a node out. */
    private static void setAccess(Path temporary, Path replaced, String defaultPermissions) throws IOException {
        PosixFileAttributeView access = Files.getFileAttributeView(temporary, PosixFileAttributeView.class);
        if (access == null) {
            return;
        }
        if (Files.exists(replaced)) {
            PosixFileAttributes old = Files.readAttributes(replaced, PosixFileAttributes.class);
            access.setGroup(old.group());
            access.setPermissions(old.permissions());
            access.setOwner(old.owner());
        } else {
            access.setPermissions(PosixFilePermissions.fromString(defaultPermissions));
        }
    }
}
