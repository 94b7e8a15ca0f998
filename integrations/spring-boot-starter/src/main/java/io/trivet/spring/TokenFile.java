package io.trivet.spring;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;

/** Reads the token for each call. The last token covers the moment in which a program replaces the file. */
final class TokenFile implements Supplier<String> {
    private final Path file;
    private volatile String last;

    TokenFile(Path file) {
        this.file = file;
        get();
    }

    @Override
    public String get() {
        try {
            String token = Files.readString(file).strip();
            if (token.isEmpty()) {
                throw new IOException("The file is empty.");
            }
            last = token;
        } catch (IOException failure) {
            if (last == null) {
                throw new StartFailure("Cannot read a token from " + file + ".", "Check trivet.token.", failure);
            }
        }
        return last;
    }
}
