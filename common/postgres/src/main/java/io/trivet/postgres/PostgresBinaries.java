package io.trivet.postgres;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tukaani.xz.XZInputStream;

/** Locates PostgreSQL's programs, which are either installed on this machine or unpacked from a Maven artifact. */
public record PostgresBinaries(Path home) {
    static final String HOME_VARIABLE = "POSTGRES_HOME";

    private static final String INSTALL_ADVICE =
            "Install PostgreSQL 14 to 18, and set " + HOME_VARIABLE + " to the parent of its bin directory.";

    /** The directories of Debian's, Red Hat's and Homebrew's packages end in the major version. */
    private static final List<String> SYSTEM_PREFIXES =
            List.of("/usr/lib/postgresql/", "/usr/pgsql-", "/opt/homebrew/opt/postgresql@");

    private static final int OLDEST = 14;
    private static final int HIGHEST_SEARCHED = 40;

    /** Returns the installation in POSTGRES_HOME if that variable is set, and the bundled binaries otherwise. */
    public static PostgresBinaries current() {
        return installed().orElseGet(PostgresBinaries::bundled);
    }

    /** Unlike {@link #current}, this prefers the system's newest installation, which gets security updates. */
    static PostgresBinaries preferringSystem() {
        return installed().or(() -> ofSystem().findFirst()).orElseGet(PostgresBinaries::bundled);
    }

    /** Returns any binaries of this major version, but the bundled ones last. */
    static Optional<PostgresBinaries> of(int version) {
        return Stream.concat(installed().stream(), ofSystem())
                .filter(binaries -> binaries.version() == version)
                .findFirst()
                .or(() -> bundledIfAny().filter(binaries -> binaries.version() == version));
    }

    /** Returns the usable installations, with the newest of the numbered ones first. */
    private static Stream<PostgresBinaries> ofSystem() {
        Stream<String> numbered = IntStream.iterate(HIGHEST_SEARCHED, each -> each >= OLDEST, each -> each - 1)
                .boxed()
                .flatMap(version -> SYSTEM_PREFIXES.stream().map(prefix -> prefix + version));
        return Stream.concat(numbered, Stream.of("/usr"))
                .map(home -> new PostgresBinaries(Path.of(home)))
                .filter(binaries -> binaries.missingTool().isEmpty() && binaries.version() >= OLDEST);
    }

    private static Optional<PostgresBinaries> bundledIfAny() {
        return archive(Platform.current()).map(present -> bundled());
    }

    private static Optional<URL> archive(Platform platform) {
        return Optional.ofNullable(PostgresBinaries.class.getClassLoader().getResource(platform.archiveName()));
    }

    /** Unpacks the bundled binaries into the user's cache, unless they are already there. */
    private static PostgresBinaries bundled() {
        Platform platform = Platform.current();
        URL archive = archive(platform)
                .orElseThrow(() -> new PostgresException("This installation of Trivet does not include PostgreSQL for "
                        + platform.os() + " on " + platform.architecture() + ". " + INSTALL_ADVICE));
        DirectoryCache cache = DirectoryCache.named("postgres");
        String errorPrefix =
                "Cannot unpack PostgreSQL into " + cache.home() + " (set XDG_CACHE_HOME to change the location)";
        return new PostgresBinaries(PostgresException.wrapIo(errorPrefix, () -> unpack(archive, cache, errorPrefix)));
    }

    private static Path unpack(URL archive, DirectoryCache cache, String errorPrefix) throws IOException {
        return cache.get(checksum(archive), directory -> {
            try (InputStream tar = new XZInputStream(archive.openStream())) {
                SystemCommand.of("tar", "-x", "-f", "-", "-C", directory.toString())
                        .run(errorPrefix, tar);
            }
        });
    }

    /** Gives each PostgreSQL version its own directory in the cache. */
    private static String checksum(URL archive) throws IOException {
        if (archive.openConnection() instanceof JarURLConnection jar) {
            return "%08x".formatted(jar.getJarEntry().getCrc());
        }
        throw new IOException(archive + " is not in a jar");
    }

    private static Optional<PostgresBinaries> installed() {
        return Optional.ofNullable(System.getenv(HOME_VARIABLE))
                .filter(set -> !set.isBlank())
                .map(PostgresBinaries::installed);
    }

    static PostgresBinaries installed(String home) {
        PostgresBinaries installed = new PostgresBinaries(Path.of(home));
        if (!installed.home().isAbsolute()) {
            throw new PostgresException(HOME_VARIABLE + " must be an absolute path, not '" + home + "'.");
        }
        installed.missingTool().ifPresent(missing -> {
            throw new PostgresException(HOME_VARIABLE + " is " + home + ", but " + missing
                    + " is missing. Set it to the parent of PostgreSQL's bin directory, such as"
                    + " /usr/lib/postgresql/17, or unset it to use the bundled PostgreSQL.");
        });
        return installed;
    }

    private Optional<String> missingTool() {
        return Stream.of("initdb", "pg_ctl", "postgres")
                .map(this::tool)
                .filter(tool -> !Files.isExecutable(Path.of(tool)))
                .findFirst();
    }

    /** Changes when a package replaces or removes the server's program. */
    public long modifiedAt() {
        return new File(tool("postgres")).lastModified();
    }

    String tool(String name) {
        return home.resolve("bin").resolve(name).toString();
    }

    /** Returns the major version, for example 17. */
    public int version() {
        String output = SystemCommand.of(tool("postgres"), "--version").run("Cannot run PostgreSQL on this machine");
        return Integer.parseInt(output.replaceFirst("(?s).*?\\(PostgreSQL\\) (\\d+).*", "$1"));
    }

    /** An operating system and CPU architecture, as Java's system properties name them. */
    record Platform(String os, String architecture) {
        static Platform current() {
            boolean isMusl = Files.exists(Path.of("/etc/alpine-release"));
            return new Platform(isMusl ? "Alpine Linux" : System.getProperty("os.name"), System.getProperty("os.arch"));
        }

        /** Linux can sync a whole file system in one call, which is much faster than syncing a thousand small files. */
        boolean supportsSyncfs() {
            return os.equals("Linux");
        }

        String archiveName() {
            return "postgres-" + archiveOs() + "-" + archiveArchitecture() + ".txz";
        }

        private String archiveOs() {
            String name = os.toLowerCase(Locale.ROOT);
            if (name.startsWith("mac")) {
                return "darwin";
            }
            // This excludes Alpine Linux, because the binaries need glibc.
            if (name.equals("linux")) {
                return "linux";
            }
            throw unsupported();
        }

        private String archiveArchitecture() {
            return switch (architecture) {
                case "amd64", "x86_64" -> "x86_64";
                case "aarch64", "arm64" -> "arm_64";
                default -> throw unsupported();
            };
        }

        private PostgresException unsupported() {
            return new PostgresException("Trivet does not bundle PostgreSQL for " + os + " on " + architecture
                    + ", only for Linux (glibc) and macOS, on x86-64 and arm64. " + INSTALL_ADVICE);
        }
    }
}
