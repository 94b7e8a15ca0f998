package io.trivet.cli.connection;

import io.trivet.auth.OidcNames;
import io.trivet.auth.StoredToken;
import io.trivet.auth.User;
import io.trivet.auth.UserEntry;
import io.trivet.auth.UserRole;
import io.trivet.auth.UsersFileEditor;
import io.trivet.certs.AtomicFiles;
import io.trivet.cli.terminal.CliFailure;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The directory that {@code trivet init} writes. It is also the directory of the certificate authority, so
 * {@code trivet certs} renews the hosts' certificates in place.
 */
record ClusterFiles(Path path) {
    static final String USERS = "users.json";
    private static final String NODE = "node.json";

    /** In /etc/trivet, root owns the files, and the nodes read them through their group. */
    private static final String FOR_NODES = "rw-r-----";

    /** The facts that a new worker needs about the other hosts. */
    record Existing(int highestWorker, List<String> hosts, JsonObject settings) {}

    void createEmpty() throws IOException {
        if (Files.exists(path) && !entries().isEmpty()) {
            throw new CliFailure(
                    CliFailure.LOCAL,
                    path + " is not empty. Nothing was written. Use --add to add hosts to its cluster,"
                            + " or choose another directory with --out.");
        }
        if (!Files.isDirectory(path)) {
            Files.createDirectories(path);
        }
        UserPrincipal owner = Files.getOwner(path);
        if (!owner.equals(currentUser())) {
            throw new CliFailure(
                    CliFailure.LOCAL,
                    path + " belongs to " + owner.getName() + ", who could take the secrets. Nothing was written."
                            + " Choose a new directory with --out.");
        }
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwx------"));
    }

    /** Java's property user.name fails for a user without a name, as in a container. */
    private static UserPrincipal currentUser() throws IOException {
        Path file = Files.createTempFile("trivet", "");
        try {
            return Files.getOwner(file);
        } finally {
            Files.delete(file);
        }
    }

    void requireNewHost(String host) {
        if (Files.exists(path.resolve(host))) {
            throw new CliFailure(
                    CliFailure.LOCAL,
                    path.resolve(host) + " exists already. Nothing was written. Name only new hosts.");
        }
    }

    Existing readExisting() throws IOException {
        int highest = 0;
        List<String> hosts = new ArrayList<>();
        JsonObject merged = new JsonObject();
        for (Path host : Files.isDirectory(path) ? entries() : List.<Path>of()) {
            JsonObject settings = readSettings(host.resolve(NODE));
            String name = settings.getString("NAME", "");
            if (!name.isEmpty()) {
                highest = Math.max(highest, name.matches("w\\d{1,9}") ? Integer.parseInt(name.substring(1)) : 0);
                hosts.add(host.getFileName().toString());
                merged.mergeIn(settings);
            }
        }
        if (hosts.isEmpty()) {
            throw new CliFailure(
                    CliFailure.LOCAL,
                    path + " has no cluster. Nothing was written. Name the directory of 'trivet init' with --out.");
        }
        return new Existing(highest, hosts, merged);
    }

    private static JsonObject readSettings(Path file) throws IOException {
        try {
            return Files.exists(file) ? new JsonObject(Files.readString(file)) : new JsonObject();
        } catch (DecodeException invalid) {
            throw new CliFailure(
                    CliFailure.LOCAL, file + " is not a valid JSON object. Nothing was written. Correct the file.");
        }
    }

    void writeUsers(Instant expiry) throws IOException {
        // The patterns of "trivet certs" cover only keys and certificates.
        AtomicFiles.replace(path.resolve(".gitignore"), "*\n", FOR_NODES);
        addUser("admin", UserRole.OPERATOR, expiry);
        addUser("backup", UserRole.BACKUP, expiry);
        addUser("prometheus", UserRole.VIEWER, expiry);
    }

    private void addUser(String name, UserRole role, Instant expiry) throws IOException {
        String token = StoredToken.randomToken();
        new UsersFileEditor(path.resolve(USERS), AtomicFiles::replace)
                .add(new UserEntry(
                        User.of(name, role, Optional.empty(), Optional.empty()),
                        List.of(StoredToken.of(token, expiry)),
                        Optional.empty(),
                        OidcNames.NONE,
                        role == UserRole.OPERATOR));
        AtomicFiles.replace(path.resolve(name + ".token"), token + "\n", FOR_NODES);
    }

    /** Returns the path of the operator's client file. */
    Path writeClientFile(List<String> urls) throws IOException {
        write(path.resolve(ClientFile.NAME), ClientFile.json(urls, "admin"));
        return path.resolve(ClientFile.NAME).toAbsolutePath();
    }

    /** Completes a directory that already has the host's certificate. */
    void writeHost(String host, JsonObject settings, List<String> urls) throws IOException {
        Path directory = path.resolve(host);
        write(directory.resolve(NODE), settings);
        write(directory.resolve(ClientFile.NAME), ClientFile.json(urls, "backup"));
        Files.setPosixFilePermissions(directory.resolve("tls.key"), PosixFilePermissions.fromString(FOR_NODES));
        // Copies would grow old. Sending a host its files again would then bring back revoked tokens.
        for (String shared : List.of(USERS, "backup.token")) {
            Files.createSymbolicLink(directory.resolve(shared), Path.of("..", shared));
        }
    }

    private static void write(Path file, JsonObject json) throws IOException {
        AtomicFiles.replace(file, json.encodePrettily() + "\n", FOR_NODES);
    }

    private List<Path> entries() throws IOException {
        try (Stream<Path> entries = Files.list(path)) {
            return entries.sorted().toList();
        }
    }
}
