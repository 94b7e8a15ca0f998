package io.trivet.auth;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Changes the users file. Nodes see either its old or its new content, and concurrent commands lose no change. */
public record UsersFileEditor(Path file, FileReplacer replacer) implements UsersEditor {
    /** The file has only hashes of random tokens, and nodes in containers run as another user. */
    private static final String NEW_FILE_PERMISSIONS = "rw-r--r--";

    /** Replaces a file atomically. The module with that code is not a dependency of the nodes. */
    @FunctionalInterface
    public interface FileReplacer {
        void replace(Path file, String text, String permissionsIfNew) throws IOException;
    }

    @Override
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
    @Override
    public void edit(String name, UnaryOperator<Optional<UserEntry>> change) {
        try {
            Path target = Files.exists(file) ? file.toRealPath() : file;
            // The file itself cannot hold the lock, because it is replaced.
            Path lock = target.resolveSibling("." + target.getFileName() + ".lock");
            try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                if (channel.tryLock() == null) {
                    throw new UsersFileException("Another command is changing " + file + ". Try again.");
                }
                Map<String, UserEntry> users = ClusterUsers.byName(Files.notExists(target) ? List.of() : read());
                users.compute(
                        name,
                        (same, old) -> change.apply(Optional.ofNullable(old)).orElse(null));
                List<UserEntry> entries = List.copyOf(users.values());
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
