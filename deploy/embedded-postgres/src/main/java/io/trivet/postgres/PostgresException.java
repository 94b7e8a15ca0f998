package io.trivet.postgres;

import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Something about an embedded server went wrong. The message is a sentence for whoever has to mend it. */
public final class PostgresException extends RuntimeException {
    private static final int MAX_OUTPUT_LINES = 10;

    /** What the tools say, in the words of the C library, and what it means. */
    private static final Map<String, String> KNOWN_ERRORS = Map.of(
            "No space left on device", "there is no space left on the device",
            "Disk quota exceeded", "the disk quota of the user is used up",
            "Read-only file system", "the file system is read-only",
            "AccessDeniedException", "access is denied",
            "Address already in use", "its port is in use by another program");

    public PostgresException(String message) {
        super(message);
    }

    public PostgresException(String message, Throwable cause) {
        super(message, cause);
    }

    /** A command's failure, with the meaning of what it said where that is known, and with its last words. */
    static PostgresException of(String errorPrefix, String output) {
        List<String> lines = output.strip().lines().toList();
        String tail = String.join("\n", lines.subList(Math.max(0, lines.size() - MAX_OUTPUT_LINES), lines.size()));
        String details = tail.isEmpty() ? "It said nothing." : "It said:\n" + tail;
        return new PostgresException(errorPrefix + explanation(output) + ". " + details);
    }

    static PostgresException of(String errorPrefix, IOException cause) {
        return new PostgresException(errorPrefix + explanation(cause.toString()) + " (" + cause + ").", cause);
    }

    private static String explanation(String output) {
        return KNOWN_ERRORS.entrySet().stream()
                .filter(known -> output.contains(known.getKey()))
                .map(known -> ": " + known.getValue())
                .findFirst()
                .orElse("");
    }

    boolean isPortInUse() {
        return getMessage().contains(KNOWN_ERRORS.get("Address already in use"));
    }
}
