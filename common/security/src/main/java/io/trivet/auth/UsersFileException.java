package io.trivet.auth;

/** The users cannot be read or changed. The message is written for the person who asked for the change. */
public final class UsersFileException extends RuntimeException {

    UsersFileException(String message) {
        super(message);
    }
}
