package io.trivet.backup;

import io.trivet.backup.format.DamagedBackupException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;

/** A failed backup or restore. The message is meant for the user. */
public final class BackupException extends RuntimeException {
    /** Only after {@link #INCOMPLETE} can the keys of the cluster have changed. */
    public enum Kind {
        /** A file cannot be read or written. */
        STORAGE,
        /** A file is not a complete backup. */
        DAMAGED,
        /** The cluster cannot do the work. */
        CLUSTER,
        /** The backup has no key with the requested prefix. */
        NO_KEYS,
        /** Keys exist with other values than in the backup. */
        CONFLICT,
        /** A restore has stopped after its first write. */
        INCOMPLETE
    }

    private final Kind kind;

    BackupException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    /** @param action the start of the message, such as "Cannot read FILE" */
    static BackupException ofStorage(String action, IOException failure) {
        Kind kind = failure instanceof DamagedBackupException ? Kind.DAMAGED : Kind.STORAGE;
        return new BackupException(kind, action + ": " + describe(failure) + ".");
    }

    /** The messages of these exceptions have only a path. */
    private static String describe(IOException failure) {
        if (failure instanceof NoSuchFileException) {
            return "no such file or directory";
        }
        if (failure instanceof AccessDeniedException) {
            return "permission denied";
        }
        if (failure instanceof NotDirectoryException || failure instanceof FileAlreadyExistsException) {
            return failure.getMessage() + " is not a directory";
        }
        return failure.getMessage() == null ? failure.toString() : failure.getMessage();
    }

    BackupException followedBy(String sentence) {
        return new BackupException(kind, getMessage() + " " + sentence);
    }

    public Kind kind() {
        return kind;
    }
}
