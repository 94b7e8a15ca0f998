package io.trivet.local.users;

import io.trivet.auth.UserDirectory;
import io.trivet.auth.UserEntry;
import io.trivet.auth.UsersJson;
import io.trivet.certs.AtomicFiles;
import io.trivet.local.tools.UserError;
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

/** Changes the users file. Nodes see either its old or its new content, and concurrent commands lose no change. */
public final class UsersFileEditor {
    /** The file has only hashes of random tokens, and nodes in containers run as another user. */
    private static final String NEW_FILE_PERMISSIONS = "rw-r--r--";

    private final Path file;

    public UsersFileEditor(Path file) {
        this.file = file;
    }

    public List<UserEntry> read() {
        try {
            return UsersJson.parse(file, Files.readString(file)).entries();
        } catch (IOException failure) {
            throw cannot("read", failure);
        } catch (IllegalArgumentException invalid) {
            throw new UserError(invalid.getMessage());
        }
    }

    /** Creates the file if necessary. */
    void add(UserEntry entry) {
        edit(entries -> {
            String name = entry.user().name();
            if (indexOf(entries, name) >= 0) {
                throw new UserError("The user '" + name + "' already exists. Use 'token' to add a token, or edit "
                        + file + " to change permissions.");
            }
            entries.add(entry);
        });
    }

    void update(String name, UnaryOperator<UserEntry> change) {
        edit(entries -> {
            int index = require(entries, name);
            entries.set(index, change.apply(entries.get(index)));
        });
    }

    void remove(String name) {
        edit(entries -> entries.remove(require(entries, name)));
    }

    private int require(List<UserEntry> entries, String name) {
        int index = indexOf(entries, name);
        if (index < 0) {
            throw new UserError(file + " has no user '" + name + "'. Use 'list' to see the users.");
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
                    throw new UserError("Another command is changing " + file + ". Try again.");
                }
                List<UserEntry> entries = new ArrayList<>(Files.notExists(target) ? List.of() : read());
                change.accept(entries);
                AtomicFiles.replace(target, UsersJson.format(new UserDirectory(entries)), NEW_FILE_PERMISSIONS);
            }
        } catch (IOException failure) {
            throw cannot("write", failure);
        }
    }

    private UserError cannot(String action, IOException failure) {
        String reason = failure instanceof NoSuchFileException
                ? "no such file or directory"
                : failure instanceof AccessDeniedException ? "permission denied" : failure.getMessage();
        return new UserError("Cannot " + action + " " + file + ": " + reason + ".");
    }
}
