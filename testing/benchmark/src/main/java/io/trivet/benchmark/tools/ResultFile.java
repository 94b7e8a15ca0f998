package io.trivet.benchmark.tools;

import io.trivet.local.tools.UserError;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes the file that {@code --json} names. */
public final class ResultFile {
    private ResultFile() {}

    public static void write(Path file, JsonObject results) {
        try {
            Files.writeString(file, results.encodePrettily() + "\n");
        } catch (IOException e) {
            throw new UserError("Cannot write " + file + " (" + e + ").");
        }
    }
}
