package io.trivet.postgres;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;

/** Directories that are expensive to create. All processes of a user share them, and never see one half written. */
public record DirectoryCache(Path home) {
    /** Fills a new, empty directory. */
    public interface Creator {
        void fill(Path directory) throws IOException;
    }

    /** Root uses the system-wide cache, because the user that runs PostgreSQL cannot enter root's home directory. */
    public static DirectoryCache named(String name) {
        Path fallback =
                PostgresOsUser.isRoot() ? Path.of("/var/cache") : userHome().resolve(".cache");
        return new DirectoryCache(Optional.ofNullable(System.getenv("XDG_CACHE_HOME"))
                .filter(value -> !value.isBlank())
                .map(Path::of)
                .orElse(fallback)
                .resolve("trivet")
                .resolve(name)
                .toAbsolutePath());
    }

    /** Java takes {@code user.home} from the user database, and ignores {@code HOME}. */
    public static Path userHome() {
        String home = System.getenv().getOrDefault("HOME", "");
        return Path.of(home.isBlank() ? System.getProperty("user.home") : home);
    }

    /** Returns the directory with this name, and creates it if needed. The creator must not use this cache. */
    public Path get(String name, Creator creator) throws IOException {
        Path entry = home.resolve(name);
        if (Files.isDirectory(entry)) {
            return entry;
        }
        Files.createDirectories(home);
        makeWorldReadable(home.getParent());
        makeWorldReadable(home);
        // The monitor excludes other threads, and the file lock excludes other processes.
        synchronized (DirectoryCache.class) {
            try (FileChannel file =
                    FileChannel.open(home.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                file.lock();
                return Files.isDirectory(entry) ? entry : create(entry, creator);
            }
        }
    }

    private Path create(Path entry, Creator creator) throws IOException {
        Path staging = home.resolve("half");
        FileTrees.delete(staging);
        makeWorldReadable(Files.createDirectory(staging));
        try {
            creator.fill(staging);
            return Files.move(staging, entry, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            // The disk may be full, so give the space back.
            FileTrees.delete(staging);
        }
    }

    /** Lets the user that runs PostgreSQL enter the directory. */
    public static void makeWorldReadable(Path directory) throws IOException {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
