package io.trivet.benchmark.tools;

import io.trivet.local.tools.UserError;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes a file with results. */
public final class ResultFile {
    private ResultFile() {}

    public static void write(Path file, JsonObject results) {
        write(file, results.encodePrettily() + "\n");
    }

    public static void write(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UserError("Cannot write " + file + " (" + e + ").");
        }
    }
}
