package io.trivet.auth;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Changes the users file. Nodes see either its old or its new content, and concurrent commands lose no change. */
public final class UsersFileEditor {
    /** The file has only hashes of random tokens, and nodes in containers run as another user. */
    private static final String NEW_FILE_PERMISSIONS = "rw-r--r--";

    private final Path file;
    private final FileReplacer replacer;

    /** Replaces a file atomically. The module with that code is not a dependency of the nodes. */
    @FunctionalInterface
    public interface FileReplacer {
        void replace(Path file, String text, String permissionsIfNew) throws IOException;
    }

    public UsersFileEditor(Path file, FileReplacer replacer) {
        this.file = file;
        this.replacer = replacer;
    }

    public List<UserEntry> read() {
        try {
            return UsersJson.parse(file, Files.readString(file)).entries();
        } catch (IOException failure) {
            throw cannot("read", failure);
        } catch (IllegalArgumentException invalid) {
            throw new UsersFileException(invalid.getMessage());
        }
    }

    /** Creates the file if necessary. */
    public void add(UserEntry entry) {
        edit(entries -> {
            String name = entry.user().name();
            if (indexOf(entries, name) >= 0) {
                throw new UsersFileException("The user '" + name
                        + "' already exists. Use 'token' to add a token, or edit " + file + " to change permissions.");
            }
            entries.add(entry);
        });
    }

    public void addToken(String name, StoredToken token) {
        update(
                name,
                entry -> entry.withTokens(
                        Stream.concat(entry.tokens().stream(), Stream.of(token)).toList()));
    }

    public void revokeToken(String name, String id) {
        update(name, entry -> {
            List<StoredToken> kept = new ArrayList<>(entry.tokens());
            if (!kept.removeIf(token -> token.id().equals(id))) {
                throw new UsersFileException(
                        "The user '" + name + "' has no token with this id. Use 'list' to see the ids.");
            }
            return entry.withTokens(kept);
        });
    }

    private void update(String name, UnaryOperator<UserEntry> change) {
        edit(entries -> {
            int index = require(entries, name);
            entries.set(index, change.apply(entries.get(index)));
        });
    }

    public void remove(String name) {
        edit(entries -> entries.remove(require(entries, name)));
    }

    private int require(List<UserEntry> entries, String name) {
        int index = indexOf(entries, name);
        if (index < 0) {
            throw new UsersFileException(file + " has no user '" + name + "'. Use 'list' to see the users.");
        }
        return index;
    }

    private static int indexOf(List<UserEntry> entries, String name) {
        return entries.stream().map(entry -> entry.user().name()).toList().indexOf(name);
    }

    private void edit(Consumer<List<UserEntry>> change) {
        try {
            Path target = Files.exists(file) ? file.toRealPath() : file;
            // The file itself cannot hold the lock, because it is replaced.
            Path lock = target.resolveSibling("." + target.getFileName() + ".lock");
            try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                if (channel.tryLock() == null) {
                    throw new UsersFileException("Another command is changing " + file + ". Try again.");
                }
                List<UserEntry> entries = new ArrayList<>(Files.notExists(target) ? List.of() : read());
                change.accept(entries);
                replacer.replace(target, UsersJson.format(new UserDirectory(entries)), NEW_FILE_PERMISSIONS);
            }
        } catch (IOException failure) {
            throw cannot("write", failure);
        }
    }

    private UsersFileException cannot(String action, IOException failure) {
        String reason = failure instanceof NoSuchFileException
                ? "no such file or directory"
                : failure instanceof AccessDeniedException ? "permission denied" : failure.getMessage();
        return new UsersFileException("Cannot " + action + " " + file + ": " + reason + ".");
    }
}
