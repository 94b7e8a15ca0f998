package io.trivet.certs;

import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** A failure whose message is written for the user of the command. */
public final class CertsException extends RuntimeException {
    CertsException(String message) {
        super(message);
    }

    CertsException(String message, Throwable cause) {
        super(message, cause);
    }

    /** The message of a file system exception is often only the path, so this method adds the reason. */
    static CertsException cannot(String action, Path file, Exception cause) {
        String reason = cause.getMessage();
        if (cause instanceof AccessDeniedException) {
            reason = "permission denied";
        } else if (cause instanceof NoSuchFileException) {
            reason = "it does not exist";
        } else if (cause instanceof FileAlreadyExistsException) {
            reason = cause.getMessage() + " is not a directory";
        }
        return new CertsException("Cannot " + action + " " + file + ": " + reason + ".", cause);
    }
}
