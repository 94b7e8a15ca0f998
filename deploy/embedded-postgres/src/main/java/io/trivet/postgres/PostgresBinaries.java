package io.trivet.postgres;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** PostgreSQL's programs: those in {@code home/bin}. */
public record PostgresBinaries(Path home) {
    /** Names an installed PostgreSQL, as JAVA_HOME does a JDK. */
    static final String HOME_VARIABLE = "POSTGRES_HOME";

    /** Those that are installed where POSTGRES_HOME says; when it says nothing, those that came with us. */
    public static PostgresBinaries current() {
        return installed().orElseGet(PostgresBinaries::bundled);
    }

    /** Of both, those of this version: a database may have been made when POSTGRES_HOME was not set. */
    static Optional<PostgresBinaries> of(int version) {
        return installed()
                .filter(binaries -> binaries.version() == version)
                .or(() -> Optional.of(bundled()).filter(binaries -> binaries.version() == version));
    }

    private static PostgresBinaries bundled() {
        return new PostgresBinaries(Archive.unpacked());
    }

    private static Optional<PostgresBinaries> installed() {
        return Optional.ofNullable(System.getenv(HOME_VARIABLE))
                .filter(set -> !set.isBlank())
                .map(PostgresBinaries::installed);
    }

    static PostgresBinaries installed(String home) {
        PostgresBinaries installed = new PostgresBinaries(Path.of(home));
        if (!installed.home().isAbsolute()) {
            throw new PostgresException(HOME_VARIABLE + " is " + home
                    + ", which is another directory for every process." + " Set it to a name that begins with '/'.");
        }
        Stream.of("initdb", "pg_ctl", "postgres")
                .map(installed::tool)
                .filter(tool -> !Files.isExecutable(Path.of(tool)))
                .findFirst()
                .ifPresent(missing -> {
                    throw new PostgresException(HOME_VARIABLE + " is " + home + ", but there is no " + missing
                            + ". Set it to the directory that PostgreSQL's bin is in, as /usr/lib/postgresql/17,"
                            + " or unset it for the PostgreSQL that comes with Trivet.");
                });
        return installed;
    }

    String tool(String name) {
        return home.resolve("bin").resolve(name).toString();
    }

    /** The major version, as {@code 17}. */
    public int version() {
        String output = SystemCommand.of(tool("postgres"), "--version").run("PostgreSQL does not run on this machine");
        return Integer.parseInt(output.replaceFirst("(?s)^\\D*(\\d+).*", "$1"));
    }

    /** An operating system and a kind of processor, by the names that Java has for them. */
    record Platform(String os, String architecture) {
        static Platform current() {
            boolean isMusl = Files.exists(Path.of("/etc/alpine-release"));
            return new Platform(isMusl ? "Alpine Linux" : System.getProperty("os.name"), System.getProperty("os.arch"));
        }

        /** Linux can bring a whole file system to the disk at once: a thousand small files take 50 ms, not seconds. */
        boolean supportsSyncfs() {
            return os.equals("Linux");
        }

        /** What the artifact's archive is called. */
        String archiveName() {
            return "postgres-" + archiveOs() + "-" + archiveArchitecture() + ".txz";
        }

        private String archiveOs() {
            String name = os.toLowerCase(Locale.ROOT);
            if (name.startsWith("mac")) {
                return "darwin";
            }
            // Alpine's lacks the GNU C library.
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
            return new PostgresException("No PostgreSQL comes with Trivet for " + os + " on " + architecture
                    + ", only for Linux with the GNU C library and macOS, on x86-64 and arm64."
                    + " Install PostgreSQL 14 to 18, and set " + PostgresBinaries.HOME_VARIABLE
                    + " to the directory its bin is in.");
        }
    }
}
