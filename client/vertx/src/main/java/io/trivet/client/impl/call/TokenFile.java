package io.trivet.client.impl.call;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Follows a token in a file that changes. It reads in the background, so a slow disk delays no call. */
final class TokenFile {
    private final String path;
    private volatile String token;
    private Future<?> reading = Future.succeededFuture();

    TokenFile(String path) {
        this.path = path;
        try {
            token = read();
        } catch (IOException | IllegalArgumentException unusable) {
            // The cause repeats the path, which may be the token itself.
            throw OptionsCheck.invalid("tokenFile", "must be the path of a readable file that has only your token");
        }
    }

    String token() {
        return token;
    }

    /** A failure keeps the last token, because the file can be absent or empty while a program replaces it. */
    void refresh(Vertx vertx) {
        if (reading.isComplete()) {
            // A second read of a named pipe would never end.
            reading = vertx.executeBlocking(() -> token = Files.isRegularFile(Path.of(path)) ? read() : token, false);
        }
    }

    private String read() throws IOException {
        return OptionsCheck.headerValue(
                "tokenFile", Files.readString(Path.of(path)).strip());
    }
}
