package io.trivet.system.cluster;

import io.trivet.node.ClusterNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Set;

/** Collects the failed self-checks from the logs of real nodes. Their metric would not survive a restart. */
public final class SelfCheckLog {
    private final Set<String> failures = new LinkedHashSet<>();

    /** A node that has never started has no log. */
    public void read(Path log) {
        try {
            // A killed node may have written half a character.
            add(Files.exists(log) ? Files.readString(log, StandardCharsets.ISO_8859_1) : "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Opens the log first, because the command deletes it. */
    void readAfter(Runnable command, Path log) {
        try (InputStream opened = Files.newInputStream(log)) {
            command.run();
            add(new String(opened.readAllBytes(), StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public synchronized void add(String log) {
        log.lines().filter(line -> line.contains(ClusterNode.VIOLATION_MESSAGE)).forEach(failures::add);
    }

    public synchronized void assertEmpty() {
        if (!failures.isEmpty()) {
            throw new AssertionError(String.join("\n", failures));
        }
    }
}
