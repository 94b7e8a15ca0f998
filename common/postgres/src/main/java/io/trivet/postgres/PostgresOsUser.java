package io.trivet.postgres;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The operating-system user that runs PostgreSQL. PostgreSQL refuses to run as root, so root switches to an
 * unprivileged user.
 *
 * @param name the user to switch to; empty if this JVM does not run as root
 * @param prefix the command prefix that switches to that user
 */
record PostgresOsUser(Optional<String> name, List<String> prefix) {
    private static final List<Path> SYSTEM_PATH =
            Stream.of("/usr/bin", "/usr/sbin", "/bin", "/sbin").map(Path::of).toList();

    static boolean isRoot() {
        return id("-u").equals("0");
    }

    static PostgresOsUser current() {
        if (!isRoot()) {
            return new PostgresOsUser(Optional.empty(), List.of());
        }
        String user = Stream.of("postgres", "nobody")
                .filter(PostgresOsUser::exists)
                .findFirst()
                .orElseThrow(() -> new PostgresException("PostgreSQL cannot run as root, and the users 'postgres'"
                        + " and 'nobody' do not exist. Create one of them, or run this as a regular user."));
        return new PostgresOsUser(Optional.of(user), prefix(user));
    }

    private static List<String> prefix(String user) {
        if (isInstalled("setpriv")) {
            return List.of("setpriv", "--reuid=" + id("-u", user), "--regid=" + id("-g", user), "--clear-groups", "--");
        }
        if (isInstalled("runuser")) {
            return List.of("runuser", "-u", user, "--");
        }
        if (isInstalled("sudo")) {
            return List.of("sudo", "-n", "-u", user, "--");
        }
        throw new PostgresException("PostgreSQL cannot run as root, and switching to '" + user
                + "' needs setpriv, runuser or sudo. Install one of them, or run this as a regular user.");
    }

    SystemCommand command(String... words) {
        return new SystemCommand(prefix, SystemCommand.DEFAULT_TIMEOUT).with(words);
    }

    void takeOwnership(Path path) throws IOException {
        if (name.isPresent()) {
            Files.setOwner(
                    path, path.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(name.get()));
        }
    }

    /** Owning a directory is not enough: the user also needs access to all its parents. */
    void checkCanEnter(Path directory) {
        name.ifPresent(user -> {
            try {
                command("sh", "-c", "cd -- \"$1\"", "sh", directory.toString()).run("Cannot enter the directory");
            } catch (PostgresException e) {
                throw new PostgresException(
                        "PostgreSQL runs as '" + user + "' instead of root, and that user cannot enter " + directory
                                + ". Choose a directory whose parents are accessible to all users,"
                                + " or run this as a regular user.",
                        e);
            }
        });
    }

    private static boolean exists(String user) {
        try {
            id("-u", user);
            return true;
        } catch (PostgresException e) {
            return false;
        }
    }

    private static String id(String... arguments) {
        return SystemCommand.of("id")
                .with(arguments)
                .runIgnoringSignals("Cannot look up the user")
                .strip();
    }

    private static boolean isInstalled(String tool) {
        return SYSTEM_PATH.stream().anyMatch(place -> Files.isExecutable(place.resolve(tool)));
    }
}
