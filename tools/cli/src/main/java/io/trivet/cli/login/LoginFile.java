package io.trivet.cli.login;

import io.trivet.certs.AtomicFiles;
import io.trivet.cli.terminal.CliFailure;
import io.trivet.client.TrivetClientOptions;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * One cluster's entry in the private file of a person's sign-ins.
 *
 * @param urls the nodes that the command calls
 * @param knownNodes all nodes of the same cluster that the person's client file names
 * @param tls the paths of the authorities and the client certificate. They are part of the cluster's name, because one
 *     URL, such as that of a forwarded port, can lead to several clusters.
 */
public record LoginFile(Path file, List<String> urls, List<String> knownNodes, List<String> tls) {
    private static final long LOCK_TIMEOUT_SECONDS = 30;
    private static final String PRIVATE = "rw-------";

    public static LoginFile of(Path file, TrivetClientOptions cluster, List<String> knownNodes) {
        List<String> tls = Stream.of(cluster.getCaPath(), cluster.getCertPath())
                .map(path -> path == null
                        ? ""
                        : Path.of(path).toAbsolutePath().normalize().toString())
                .toList();
        return new LoginFile(file, cluster.getAddresses(), knownNodes, tls);
    }

    /** Returns a sign-in only if it was made for these nodes, so that its token never goes to another cluster. */
    public Optional<Login> read() {
        return find(entries()).map(Login::of);
    }

    /** Returns the URLs of a sign-in that may be for this cluster, but that {@link #read} does not use. */
    public Optional<List<?>> findSimilar() {
        return entries().stream()
                .filter(entry -> hasTls(entry) && !tls.get(0).isEmpty() || namesKnownNode(entry))
                .findFirst()
                .map(LoginFile::urlsOf);
    }

    /** A compromised cluster could name the client of another cluster, and then use the person's token there. */
    public void requireOwnClient(JsonObject provider) {
        for (JsonObject entry : entries()) {
            JsonObject known = Login.of(entry).provider();
            boolean sameClient = Stream.of("issuer", "client_id")
                    .allMatch(field -> known.getString(field).equalsIgnoreCase(provider.getString(field)));
            if (sameClient && !isSameCluster(entry)) {
                throw new CliFailure(
                        CliFailure.NOT_DONE,
                        "You already use the client '" + known.getString("client_id") + "' for " + urlsOf(entry)
                                + ", so this cluster could use your token there. Nothing was changed. Each cluster"
                                + " needs its own OIDC_CLIENT_ID and OIDC_AUDIENCE. If both are the same cluster, first"
                                + " run 'trivet logout' with the earlier URL and certificates, or delete " + file
                                + ".");
            }
        }
    }

    /**
     * Stores and returns the changed sign-in. Commands take turns, because many providers end the session if a refresh
     * token is used twice, and because a renewal must not undo a logout.
     */
    public Optional<Login> update(UnaryOperator<Optional<Login>> change) {
        try (AsynchronousFileChannel lock = openLock()) {
            lock.lock().get(LOCK_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            List<JsonObject> entries = new ArrayList<>(entries());
            Optional<JsonObject> old = find(entries);
            Optional<Login> login = change.apply(old.map(Login::of));
            JsonObject cluster = old.orElse(JsonObject.of("urls", urls, "tls", tls));
            entries.removeIf(this::isSameCluster);
            login.ifPresent(kept -> entries.add(cluster.mergeIn(kept.toJson())));
            // The new file inherits the permissions of the old one.
            PosixFileAttributeView access = Files.getFileAttributeView(file, PosixFileAttributeView.class);
            if (access != null && Files.exists(file)) {
                access.setPermissions(PosixFilePermissions.fromString(PRIVATE));
            }
            AtomicFiles.replace(file, new JsonArray(entries).encodePrettily() + "\n", PRIVATE);
            return login;
        } catch (IOException | InterruptedException | ExecutionException | TimeoutException failure) {
            throw new CliFailure(CliFailure.LOCAL, "Cannot lock or write " + file + " (" + failure + ").");
        }
    }

    /** The file itself cannot hold the lock, because it is replaced. */
    private AsynchronousFileChannel openLock() throws IOException {
        if (!Files.isDirectory(file.getParent())) {
            Files.createDirectories(file.getParent());
        }
        return AsynchronousFileChannel.open(
                Path.of(file + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    private Optional<JsonObject> find(List<JsonObject> entries) {
        return entries.stream()
                .filter(entry -> hasTls(entry) && (urlsOf(entry).containsAll(urls) || namesKnownNode(entry)))
                .findFirst();
    }

    private boolean isSameCluster(JsonObject entry) {
        return hasTls(entry) && (!Collections.disjoint(urlsOf(entry), urls) || namesKnownNode(entry));
    }

    private boolean namesKnownNode(JsonObject entry) {
        return !Collections.disjoint(urlsOf(entry), knownNodes);
    }

    private boolean hasTls(JsonObject entry) {
        return new JsonArray(tls).equals(entry.getJsonArray("tls"));
    }

    private static List<?> urlsOf(JsonObject entry) {
        return entry.getJsonArray("urls").getList();
    }

    private List<JsonObject> entries() {
        try {
            return new JsonArray(Files.exists(file) ? Files.readString(file) : "[]")
                    .stream().map(JsonObject.class::cast).toList();
        } catch (IOException | DecodeException | ClassCastException failure) {
            // The message of the failure could quote a token.
            throw new CliFailure(CliFailure.LOCAL, "Cannot read " + file + ". Delete it, and run 'trivet login'.");
        }
    }
}
