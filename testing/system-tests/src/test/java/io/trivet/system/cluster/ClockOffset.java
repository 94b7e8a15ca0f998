package io.trivet.system.cluster;

import io.trivet.simulation.mutant.SourcePatch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Makes a node's wall clock jump. A patched node reads the offset from a file in its working directory. The monotonic
 * clock is unaffected, as when an operator sets the time.
 */
public final class ClockOffset {
    private static final String FILE = "clock";

    /** Patches the scheduler, which supplies the wall-clock time to a node. */
    public static final SourcePatch PATCH =
            SourcePatch.in("VertxScheduler").replace("return System.currentTimeMillis();", """
                    if (!new java.io.File("%1$s").exists()) {
                        return System.currentTimeMillis();
                    }
                    try {
                        String seconds = java.nio.file.Files.readString(java.nio.file.Path.of("%1$s"));
                        return System.currentTimeMillis() + 1_000L * Integer.parseInt(seconds);
                    } catch (java.io.IOException notSet) {
                        return System.currentTimeMillis();
                    }""".formatted(FILE));

    private ClockOffset() {}

    /** Sets the offset of the node that runs in the directory. */
    static void set(Path directory, int seconds) {
        try {
            if (seconds == 0) {
                // A node checks for the file much faster than it reads the file.
                Files.delete(directory.resolve(FILE));
                return;
            }
            Path temporary = directory.resolve(FILE + ".half");
            Files.writeString(temporary, Integer.toString(seconds));
            Files.move(temporary, directory.resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
